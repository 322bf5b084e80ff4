package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the agent's pages in a browser, above all that of {@code ledger view}. */
@Tag("full")
class LedgerPageIT {

  private static final Path AGENT = Path.of(System.getProperty("agent.jar", ""));
  private static final String VENDOR = "https://vendor.example/";
  private static final String OTHER = "https://other.example/" + "long".repeat(30);

  @TempDir Path temporary;
  private Path ledger;
  private String lastHash = "0".repeat(64);

  /**
   * Writes a message for each of 20 days. Each has its own version, and the last has another
   * endpoint.
   */
  @BeforeEach
  void writeLedger() throws Exception {
    var lines = new StringBuilder();
    for (var number = 1; number <= 20; number++) {
      var line =
          """
          {"n":%1$d,"time":"2026-11-%1$02dT18:00:00Z","id":"00000000-0000-4000-8000-0000000000%1$02d","profile":"kafka",\
          "message":{"version":"4.4.%2$d"},"outcome":"sent","consent":"nobody has opted out","endpoint":"%3$s","before":"%4$s"}\
          """
              .formatted(number, number, number == 20 ? OTHER : VENDOR, lastHash);
      lines.append(line).append('\n');
      var digest = MessageDigest.getInstance("SHA-256").digest(line.getBytes(UTF_8));
      lastHash = HexFormat.of().formatHex(digest);
    }
    ledger = Files.writeString(temporary.resolve("ledger.json"), lines);
  }

  @Test
  void showsWhereEachMessageWentTheNewestFirstWithoutAnyRequest() throws Exception {
    var visit = new Browser(temporary).visit(written("ledger", "view", ledger.toString()).toUri());

    assertThat(visit.console()).isEmpty();
    assertThat(visit.hosts()).isEmpty();
    assertThat(visit.dom())
        .containsSubsequence(
            "cannot reveal a changed last line",
            lastHash,
            "A copy of this ledger may have been sent elsewhere.",
            OTHER + "</td><td>1</td>",
            VENDOR + "</td><td>19</td>",
            "<h2>2026-11-20</h2>",
            OTHER,
            "nobody has opted out",
            "<h2>2026-11-19</h2>",
            VENDOR,
            "What the fields of Apache Kafka mean");
  }

  @Test
  void warnsAtTheTopAndAtEachChangedEntry() throws Exception {
    Files.writeString(ledger, Files.readString(ledger).replaceAll("(-0[59]T)18", "$119"));
    try (var tab = new Browser(temporary).open()) {
      tab.emulate(390, "light");
      tab.load(writtenWithStatus(1, "ledger", "view", ledger.toString()).toUri().toString());

      tab.expect(
          "document.querySelector('h1 + .warning').innerText.slice(0, 24)",
          "The ledger is not intact");
      tab.expect(
          "[...document.querySelectorAll('section:has(.warning)')].map(day => day.id).join()",
          "2026-11-09,2026-11-05");
      tab.expect(
          "getComputedStyle(document.querySelector('.warning')).color == getComputedStyle(document.body).color",
          "false");
    }
  }

  @Test
  void fitsAPhoneAndPaperWithoutAnyBoxThatScrolls() throws Exception {
    assertFits(written("ledger", "view", ledger.toString()));
  }

  @Test
  void thePrintoutHasItsFileAndEveryMessage() throws Exception {
    try (var tab = new Browser(temporary).open()) {
      tab.load(written("ledger", "view", ledger.toString()).toUri().toString());
      var text = tab.print(temporary.resolve("page.pdf")).replaceAll("\\s", "");

      assertThat(text).contains(ledger.toRealPath().toString(), lastHash);
      for (var number = 1; number <= 20; number++) {
        assertThat(text).containsOnlyOnce("{\"version\":\"4.4." + number + "\"}");
      }
    }
  }

  @Test
  void breaksTheNameOfAFieldOnlyAfterADot() throws Exception {
    try (var tab = new Browser(temporary).open()) {
      for (var width : List.of(390, 718)) {
        tab.emulate(width, "light");
        tab.load(written("ledger", "view", ledger.toString()).toUri().toString());

        tab.expect(
            """
            [...document.querySelectorAll('td code')].flatMap(name => [...name.childNodes]).filter(part => {
              const range = new Range();
              range.selectNodeContents(part);
              return range.getClientRects().length > 1;
            }).map(part => part.textContent).join()\
            """,
            "");
      }
    }
  }

  @Test
  void thePageForCustomersFitsToo() throws Exception {
    assertFits(written("dictionary", "kafka", "--format", "html"));
  }

  private void assertFits(Path page) throws Exception {
    try (var tab = new Browser(temporary).open()) {
      // The second width is that of A4 without its margins.
      for (var width : List.of(390, 718)) {
        tab.emulate(width, "light");
        tab.load(page.toUri().toString());
        tab.evaluate("document.querySelectorAll('details').forEach(each => each.open = true)");

        tab.expect("document.documentElement.scrollWidth <= " + width, "true");
        tab.expect(
            "[...document.querySelectorAll('body *')].some(each => /auto|scroll|hidden/.test(getComputedStyle(each).overflow))",
            "false");
      }
    }
  }

  private Path written(String... arguments) throws Exception {
    return writtenWithStatus(0, arguments);
  }

  /** Runs a command of the agent, and returns a file with its output. */
  private Path writtenWithStatus(int status, String... arguments) throws Exception {
    var page = temporary.resolve("page.html");
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var words = new ArrayList<>(List.of(java, "-jar", AGENT.toString()));
    words.addAll(List.of(arguments));
    var command =
        new ProcessBuilder(words)
            .redirectOutput(page.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    assertThat(command.waitFor()).isEqualTo(status);
    return page;
  }
}
