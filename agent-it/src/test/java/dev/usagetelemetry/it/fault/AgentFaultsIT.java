package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.process.AgentJar;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Other agents in the same JVM, before and after this one. */
class AgentFaultsIT extends Family {

  private static final String TWICE = "Usage telemetry is (already )?attached to this JVM.*";

  AgentFaultsIT() {
    super("AGENTS");
  }

  @Override
  List<FaultSequence> courses() {
    var faults = new ArrayList<FaultSequence>();
    for (var last : List.of(false, true)) {
      var order = last ? ", before ours" : ", after ours";
      faults.add(other("an agent that does nothing" + order, "EmptyAgent", "", last));
      faults.add(
          other(
              "an agent that loads the server's class" + order,
              "EagerAgent",
              "=org.apache.catalina.core.StandardServer",
              last));
      faults.add(
          restless("an agent that keeps retransforming classes" + order, "retransforms", last));
      faults.add(restless("an agent that copies every class" + order, "copies", last));
      faults.add(restless("an agent whose transformer throws" + order, "throws", last));
      faults.add(restless("an agent whose transformer throws an error" + order, "errs", last));
      faults.add(restless("an agent with another locale" + order, "turkish", last));
      faults.add(
          restless("an agent that ends the JVM when any thread throws" + order, "handler", last));
      // The agent does not need the stream: it writes to the file descriptor.
      faults.add(restless("an agent that closes System.err" + order, "no-err", last));
    }
    faults.add(
        Trial.of("our agent is attached twice")
            .withCopy("")
            .expect(ExpectedOutput.sends().saying(TWICE)));
    faults.add(
        Trial.of("our agent is attached three times")
            .withCopy("")
            .withCopy("")
            .expect(ExpectedOutput.sends().saying(TWICE)));
    faults.add(
        Trial.of("our agent is attached twice, and the second one opts out")
            .withCopy("optout=true")
            .expect(ExpectedOutput.showsWithoutSending().saying(TWICE)));
    return faults;
  }

  private static Trial restless(String how, String what, boolean last) {
    return other(how, "RestlessAgent", "=" + what, last);
  }

  private static Trial other(String how, String agent, String argument, boolean last) {
    var trial =
        Trial.of(how)
            .change(
                (command, folder) -> command.option("-javaagent:" + jar(agent, folder) + argument));
    return last ? trial.lastAgent() : trial;
  }

  private static Path jar(String agent, Path folder) throws java.io.IOException {
    return AgentJar.of("com.example.program." + agent, folder.resolve("agents"));
  }
}
