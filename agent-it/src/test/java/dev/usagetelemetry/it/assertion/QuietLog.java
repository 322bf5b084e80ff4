package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tools.attach.VirtualMachine;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.AgentJar;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Turns the log of a running server down, and checks that nothing is sent unseen. */
public final class QuietLog {

  private QuietLog() {}

  /**
   * First sets the log to WARN, then back to INFO with a threshold on each output. Both times, the
   * messages must move to standard error, and each one that was sent must stand whole somewhere.
   */
  public static void assertAllSentIsShown(RealServer server, JavaProcess process, Receiver receiver)
      throws Exception {
    var agent = AgentJar.attachableFromJava8On("com.example.program.QuietLogAgent").toString();
    for (var how : List.of("level", "threshold")) {
      var jvm = VirtualMachine.attach(process.pidOfJvm());
      try {
        jvm.loadAgent(agent, how);
      } catch (Exception failed) {
        // That is how Java 8 reports success.
        if (!String.valueOf(failed.getMessage()).matches("(.*: )?0")) {
          throw new AssertionError(process.err(), failed);
        }
      } finally {
        jvm.detach();
      }
      // One message may have been logged and not have arrived yet.
      var next = receiver.bodies().size() + 1;
      Wait.until("a message with a quiet log", () -> receiver.bodies().size() > next);
      assertThat(messagesIn(process.err()))
          .as("on standard error, with a log that is quiet by its %s", how)
          .contains(Receiver.parse(receiver.bodies().get(next)));
    }
    assertShown(receiver, server.log(process) + process.console());
  }

  /** Checks that every message that has arrived stands whole in a text. */
  public static void assertShown(Receiver receiver, String text) {
    var sent = receiver.bodies().stream().map(Receiver::parse).toList();
    // The last one may have been shown after the text was read.
    assertThat(messagesIn(text)).containsAll(sent.subList(0, Math.max(1, sent.size() - 1)));
  }

  private static List<JsonNode> messagesIn(String text) {
    return OurLines.in(text).stream()
        .filter(each -> each.startsWith("Sending usage telemetry") && each.endsWith("\n}"))
        .map(each -> Receiver.parse(each.substring(each.indexOf("\n{"))))
        .toList();
  }
}
