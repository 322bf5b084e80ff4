package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.Planted;
import dev.usagetelemetry.it.assertion.PrintedSchema;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.SystemCalls;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A server with its example profile from docs/examples, in a program of {@code
 * src/test/clients/vendors} that prints the vendor's own report and never starts its sender. In
 * case it did, the JVM can resolve no name but this machine's, and its system calls are traced.
 */
final class VendorServer implements AutoCloseable {

  private static final String OWN = "own ";

  private final String id;
  private final AgentTool agent;
  private final Receiver receiver;
  private final SystemCalls calls;
  private final JavaProcess process;

  /** Starts a command, without waiting for the server. */
  VendorServer(String id, JavaCommand command, Path directory) throws IOException {
    this(id, AgentTool.in(directory), ",profiles=" + profile(id), command);
  }

  private VendorServer(String id, AgentTool agent, String settings, JavaCommand command)
      throws IOException {
    this.id = id;
    this.agent = agent;
    var directory = agent.directory();
    var names = "127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName() + "\n";
    command.option("-Djdk.net.hosts.file=" + Files.writeString(directory.resolve("hosts"), names));
    calls = SystemCalls.traceCommand(command, directory);
    receiver = new Receiver();
    process =
        command
            .agent(agent.jar(), QuickSettings.reportingTo(receiver) + settings)
            .planted()
            .start();
  }

  /** The same with a vendor's jar, for a profile whose lists the build makes. */
  static VendorServer branded(String id, String classPath, JavaCommand command, Path directory)
      throws IOException {
    var jar = directory.resolve("telemetry.jar");
    AgentTool.in(directory)
        .succeed("brand %s --profile %s --classpath %s", jar, profile(id), classPath);
    return new VendorServer(id, new AgentTool(directory, jar), "", command);
  }

  static Path profile(String id) {
    return Built.documents().resolve("examples").resolve(id).resolve(id + ".json");
  }

  /** Checks that {@code check} has no finding for an example. */
  static void assertPassesCheck(String id, String classPath, Path directory) throws IOException {
    var checked =
        AgentTool.in(directory).run("check", profile(id).toString(), "--classpath", classPath);
    assertThat(checked.exit()).as(checked.out() + checked.err()).isZero();
  }

  /**
   * Writes a configuration file from the one of that name in {@code resources/vendors}.
   *
   * @param ports for <code>${port0}</code> and so on
   */
  static Path configure(Path file, List<Integer> ports) throws IOException {
    var text = Files.readString(Resource.file("/vendors/" + file.getFileName()));
    for (var i = 0; i < ports.size(); i++) {
      text = text.replace("${port" + i + "}", ports.get(i).toString());
    }
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  void await(String text) {
    Wait.until(text, () -> !process.isAlive() || process.console().contains(text));
    assertThat(process.console()).contains(text);
  }

  Receiver receiver() {
    return receiver;
  }

  String console() {
    return process.console();
  }

  /** Asks the vendor's code for its report, and waits for the agent's next message. */
  Comparison compare() throws IOException {
    var begin = System.nanoTime();
    // The first may have been read before the last thing that a client did.
    receiver.awaitNext(message -> true);
    process.say("report");
    await("end of the report");
    receiver.awaitNext(message -> true);
    var messages = receiver.bodies();
    var apart = Duration.ofNanos(System.nanoTime() - begin);
    Map<String, String> own = new TreeMap<>();
    for (var line : process.out().lines().filter(each -> each.startsWith(OWN)).toList()) {
      var equals = line.indexOf('=');
      own.put(line.substring(OWN.length(), equals), line.substring(equals + 1));
    }
    assertThat(OurLines.complaints(process.console())).isEmpty();
    Planted.assertNotInMessages(messages);
    var named = agent.jar().equals(Built.agent()) ? profile(id) : id;
    new PrintedSchema(agent.succeed("dictionary %s --format json-schema", named))
        .assertValid(messages);
    return new Comparison(id, own, messages.stream().map(Receiver::parse).toList(), apart);
  }

  /** The ports that the server has connected or sent to. */
  List<Integer> portsContacted() throws IOException {
    return calls.portsContacted();
  }

  /** Checks that the server has connected to the agent's receiver and to nothing else. */
  void assertOnlyTheAgentHasSent() throws IOException {
    assertThat(portsContacted()).containsOnly(URI.create(receiver.url()).getPort());
  }

  @Override
  public void close() {
    process.close();
    receiver.close();
  }
}
