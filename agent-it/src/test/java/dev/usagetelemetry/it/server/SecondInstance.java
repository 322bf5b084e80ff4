package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.assertion.ExpectedMessage;
import java.io.IOException;
import java.util.List;

/** A second server in a program, which a line on standard input starts and the next one stops. */
final class SecondInstance {

  private SecondInstance() {}

  /**
   * Checks that messages go on and describe the first server, while the second runs and after it.
   *
   * @param first values that only the first has, as for {@link ExpectedMessage#part}
   */
  static void assertIgnored(RunningServer<EmbeddedProgram> node, String first) throws IOException {
    node.awaitNext(first);
    for (var step : List.of("started", "stopped")) {
      node.process().say("second");
      node.process().awaitOnConsole("The second has " + step);
      node.awaitNext("{}"); // may have been read before the step
      ExpectedMessage.part(first).assertMatches(node.awaitNext("{}"));
    }
  }
}
