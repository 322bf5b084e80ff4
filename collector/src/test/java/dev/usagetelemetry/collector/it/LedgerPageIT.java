package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the page of the agent's {@code ledger view} in a browser. */
@Tag("full")
class LedgerPageIT {

  private static final Path AGENT = Path.of(System.getProperty("agent.jar", ""));

  @TempDir Path temporary;

  @Test
  void showsEachDayAndItsChangesWithoutAnyRequest() throws Exception {
    var ledger = temporary.resolve("ledger.json");
    var lines = new StringBuilder();
    var before = "0".repeat(64);
    for (var number = 1; number <= 3; number++) {
      var line =
          """
          {"n":%d,"time":"2026-11-2%dT18:00:00Z","id":"00000000-0000-4000-8000-00000000000%d","profile":"kafka",\
          "message":{"version":"4.4.%d","topics":{"count":3}},"outcome":"sent","before":"%s"}"""
              .formatted(number, number, number, number / 3, before);
      lines.append(line).append('\n');
      var digest = MessageDigest.getInstance("SHA-256").digest(line.getBytes(UTF_8));
      before = HexFormat.of().formatHex(digest);
    }
    Files.writeString(ledger, lines);

    var page = temporary.resolve("page.html");
    var command =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-jar",
                AGENT.toString(),
                "ledger",
                "view",
                ledger.toString())
            .redirectOutput(page.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    assertThat(command.waitFor()).isZero();

    var browser = new Browser(temporary);
    var visit = browser.visit(page.toUri());
    assertThat(visit.console()).isEmpty();
    assertThat(visit.hosts()).isEmpty();
    assertThat(visit.dom())
        .contains("No line was changed or left out", "<h2>2026-11-21</h2>", "<h2>2026-11-23</h2>")
        .contains("No changes since", "<code>version</code> 4.4.0 → 4.4.1.")
        .contains("What the fields of Apache Kafka mean");

    var picture = Files.createDirectories(RunningCollector.TARGET.resolve("screenshots"));
    browser.screenshot(page.toUri(), 390, 1600, false, picture.resolve("ledger.png"));
  }
}
