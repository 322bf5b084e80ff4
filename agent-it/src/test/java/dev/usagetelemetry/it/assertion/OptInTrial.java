package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.SystemCalls;
import dev.usagetelemetry.it.process.Wait;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;

/**
 * Tests opt-in consent on a real server: no answer, a yes, a no, and a yes that was taken back.
 * Each is a separate start, and the kernel shows whom the server has contacted.
 */
public final class OptInTrial {

  private enum Answer {
    NONE("not sent: not opted in", "Nothing is sent unless you opt in"),
    YES("sent", "you share it with"),
    NO("not sent: not opted in", "nothing is sent, since you have declined"),
    TAKEN_BACK("not sent: opted out", "nothing is sent, since you have opted out");

    final String outcome;
    final String words;

    Answer(String outcome, String words) {
      this.outcome = outcome;
      this.words = words;
    }
  }

  private OptInTrial() {}

  /**
   * Tries all four answers.
   *
   * @param product prefix of its variables, such as {@code KAFKA}
   * @param server makes the command for each start, without an agent
   */
  public static void assertConsentIsObeyed(
      String product, Path directory, Callable<JavaCommand> server) throws Exception {
    for (var answer : Answer.values()) {
      try (var receiver = new Receiver()) {
        var folder = Files.createDirectories(directory.resolve(answer.name()));
        var ledger = folder.resolve("ledger.json");
        var command =
            server
                .call()
                .agent(
                    "consent=opt-in,first-report=PT1S,interval=PT1S,endpoint=%s,ledger=%s"
                        .formatted(receiver.url(), ledger));
        if (answer != Answer.NONE) {
          command.variable(product + "_TELEMETRY_OPTIN", answer == Answer.NO ? "false" : "true");
        }
        if (answer == Answer.TAKEN_BACK) {
          command.variable(product + "_TELEMETRY_OPTOUT", "true");
        }
        var calls = answer == Answer.YES ? null : SystemCalls.traceCommand(command, folder);
        var begin = System.nanoTime();
        try (var process = command.start()) {
          awaitTwoOutcomes(answer.outcome, ledger);
          assertThat(process.console()).contains(answer.words);
        }
        System.out.printf(
            "%s, asked first, %s: %s ms%n",
            product, answer.name().toLowerCase(Locale.ROOT), (System.nanoTime() - begin) / 1000000);
        if (calls == null) {
          assertThat(receiver.bodies()).isNotEmpty();
        } else {
          assertNothingSentNowOrLater(receiver, calls, ledger, directory);
        }
      }
    }
  }

  private static void assertNothingSentNowOrLater(
      Receiver receiver, SystemCalls calls, Path ledger, Path directory) throws Exception {
    assertThat(calls.portsContacted()).doesNotContain(53, URI.create(receiver.url()).getPort());
    var tool = AgentTool.in(directory);
    assertThat(tool.succeed("ledger send %s --endpoint %s", ledger, receiver.url()))
        .isEqualTo("0 sent, 0 could not be sent\n");
    assertThat(receiver.bodies()).isEmpty();
  }

  private static void awaitTwoOutcomes(String outcome, Path ledger) {
    Wait.until(() -> Files.readString(ledger).split("\"outcome\":\"" + outcome, -1).length > 2);
  }
}
