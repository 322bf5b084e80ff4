package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.document.Printed;
import dev.usagetelemetry.it.document.Terminal;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of the example event store: its commands work, and print what it shows. */
@Tag("full")
@Tag("any-jdk")
class EventStoreExampleIT {
  private static final Path FOLDER = Built.documents().resolve("examples/event-store");

  @TempDir Path directory;

  @Test
  void the_console_and_the_log_have_the_disclosures_and_messages_of_the_page() throws Exception {
    var compared = 0;
    try (var terminal = new Terminal(directory, Network.createIsolated(directory))) {
      link("docs", Built.documents());
      link("agent/target/usage-telemetry-agent.jar", Built.agent());
      link("agent-it/target/event-store.jar", Built.jar("event-store.jar"));
      var printed = "";
      for (var block : FencedBlock.in(FOLDER.resolve("README.md"))) {
        if (block.isCommand() && !block.text().startsWith("mvn ")) {
          printed = terminal.run(block.text());
        } else if (block.language().equals("text")) {
          var log = Files.readString(directory.resolve("agent-it/target/log/eventstore.log"));
          for (var place : new String[] {printed, log}) {
            assertThat(Printed.normalize(String.join("\n", OurLines.in(place)) + "\n"))
                .as(block.toString())
                .containsOnlyOnce(Printed.normalize(block.text()));
          }
          compared++;
          if (compared == 1) {
            assertThat(Printed.normalize(printed)).contains(Printed.normalize(onFrontPage("json")));
          }
        } else if (block.language().equals("jsonc")) {
          assertThat(Files.readString(FOLDER.resolve("event-store.json")).replaceAll("\\s+", " "))
              .contains(block.text().strip().replaceAll("\\s+", " "));
        }
        if (printed.contains("Sending usage telemetry")) {
          Wait.until(
              "the message arrives",
              () -> terminal.printedBy(Terminal.RECEIVER).contains("projections"));
        }
      }
    }
    assertThat(compared).isEqualTo(2);
  }

  @Test
  void the_front_page_shows_the_disclosure_of_that_page() throws Exception {
    assertThat(FOLDER.resolve("README.md")).content().contains(onFrontPage("text"));
  }

  /** Returns the README's only block in a language. */
  private static String onFrontPage(String language) throws Exception {
    var blocks =
        FencedBlock.in(Built.documents().resolveSibling("README.md")).stream()
            .filter(block -> block.language().equals(language))
            .toList();
    assertThat(blocks).hasSize(1);
    return blocks.get(0).text();
  }

  private void link(String name, Path target) throws Exception {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.createSymbolicLink(directory.resolve(name), target);
  }
}
