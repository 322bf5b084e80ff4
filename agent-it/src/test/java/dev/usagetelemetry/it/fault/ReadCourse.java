package dev.usagetelemetry.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One host whose profile reads faulty objects: every report has a section for each fault, and a
 * last section that works.
 */
final class ReadCourse implements FaultSequence {

  /** The first one meets the faults; during the next ones, its readers are still stuck. */
  private static final int MESSAGES = 3;

  private final List<Read> reads;

  ReadCourse(List<Read> reads) {
    this.reads = reads;
  }

  @Override
  public List<String> faults() {
    return reads.stream().map(Read::name).toList();
  }

  @Override
  public void run(Verdicts verdicts) throws Exception {
    var control = Control.of(Host.TOMCAT, "/stop");
    try (var receiver = new Receiver();
        var running =
            new Running(
                Host.TOMCAT,
                Folders.create(),
                (command, folder) ->
                    command.option("-javaagent:" + Built.agent() + settings(folder, receiver)))) {
      running.awaitServing();
      Wait.patiently("messages from a host with faulty objects")
          .until(() -> hasEnded(running) || receiver.bodies().size() >= MESSAGES);
      var ended = running.end("/stop");
      ended.assertSameAs(control);
      assertThat(receiver.bodies())
          .hasSizeGreaterThanOrEqualTo(MESSAGES)
          .allMatch(body -> body.contains("\"good\":{\"value\":29}"), "the last section is there")
          .noneMatch(body -> body.contains("PLANTED"));
      assertThat(ended.err()).doesNotContain("at dev.usagetelemetry", "told to", "PLANTED");
      for (var i = 0; i < reads.size(); i++) {
        judge(i, receiver.bodies(), isReportedAsLeftOut(ended.err(), i), verdicts);
      }
    }
  }

  /** Fails at once if the agent refuses the profile, since no message would come. */
  private static boolean hasEnded(Running running) {
    assertThat(running.process().err()).doesNotContain("Usage telemetry stays off");
    return !running.process().isAlive();
  }

  /** Whether a line says that a section could not be read. */
  private static boolean isReportedAsLeftOut(String err, int number) {
    return OurLines.complaints(err).stream()
        .filter(line -> line.startsWith(ExpectedOutput.LEFT_OUT))
        .anyMatch(line -> List.of(line.split("[:,. ]+", -1)).contains(section(number)));
  }

  private void judge(int number, List<String> bodies, boolean named, Verdicts verdicts)
      throws IOException {
    var read = reads.get(number);
    try {
      for (var body : bodies) {
        var value = Receiver.parse(body).at("/" + section(number) + "/value");
        assertThat(read.allows(value)).as("%s in a message: %s", read.name(), value).isTrue();
      }
      var said = named ? "left out, and the agent said so" : "absent or correct";
      verdicts.passed(read.name(), said + ", in " + bodies.size() + " messages");
    } catch (AssertionError felt) {
      verdicts.failed(read.name(), felt);
    }
  }

  private String settings(Path folder, Receiver receiver) throws IOException {
    return "=first-report=PT1S,interval=PT0.5S,profiles="
        + BeansProfile.writeTo(folder, sections())
        + ",endpoint="
        + receiver.url();
  }

  private String sections() {
    return IntStream.range(0, reads.size())
        .mapToObj(i -> "\"" + section(i) + "\": {\"value\": " + reads.get(i).field() + "},\n")
        .collect(Collectors.joining());
  }

  private static String section(int number) {
    return "section" + number;
  }
}
