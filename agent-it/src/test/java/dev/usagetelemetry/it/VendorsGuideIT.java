package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.PrintedSchema;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.document.Terminal;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/vendors.md as written and in order, from an empty folder. */
@Tag("full")
@Tag("any-jdk")
class VendorsGuideIT {

  /** The document whose commands this test runs. */
  static final Path GUIDE = Built.documents().resolve("vendors.md");

  @TempDir Path directory;
  @TempDir Path checkout;

  /** Whether a block of the guide runs in the checkout of this project. */
  static boolean isTheBuild(FencedBlock block) {
    return block.text().contains(" -am install ");
  }

  /** The jars under test must not be built again while other tests use them. */
  private Path copyOfTheCheckout() throws IOException {
    var copy =
        "git -C \"$0\" ls-files -zco --exclude-standard | tar -cC \"$0\" --null -T - | tar -x";
    var root = Built.documents().getParent().toString();
    new JavaCommand(checkout).program(Path.of("/bin/bash"), "-c", copy, root).succeed();
    return checkout;
  }

  @Test
  void the_guide_leads_to_a_distribution_that_reports_and_to_its_page() throws Exception {
    var commands = 0;
    var printed = "";
    try (var terminal =
        new Terminal(directory, Network.createIsolated(directory)).withOwnMavenRepository()) {
      for (var block : FencedBlock.in(GUIDE)) {
        if (isTheBuild(block)) {
          terminal.buildIn(copyOfTheCheckout(), block.text());
        } else if (block.isCommand()) {
          printed = terminal.run(block.text());
          commands++;
        } else if (block.language().equals("jsonc")) {
          assertThat(directory.resolve("hsqldb.json")).content().contains("guessed");
          Files.writeString(directory.resolve("hsqldb.json"), block.text());
        } else if (block.language().equals("xml")) {
          Files.writeString(directory.resolve("pom.xml"), block.text());
        }
      }
      Wait.until(
          () -> terminal.run("curl -fs http://127.0.0.1:8321/figures.json").contains("2.7.4"));
      assertThat(terminal.run("curl -fs http://127.0.0.1:8321/")).contains("HyperSQL");
    }

    assertThat(printed).contains("Example Ltd collects usage data about HyperSQL");
    assertThat(commands).isEqualTo(7);

    var message = Files.readString(directory.resolve("message.json"));
    assertThat(Receiver.parse(message).at("/version").asString()).isEqualTo("2.7.4");
    assertThat(Receiver.parse(message).at("/databases/count").asInt()).isEqualTo(1);
    var schema =
        new PrintedSchema(
            Files.readString(directory.resolve("target/usage-telemetry/schema/hsqldb.json")));
    schema.assertValid(List.of(message));
    assertThat(directory.resolve("target/usage-telemetry/what-we-collect.html"))
        .content()
        .contains("What HyperSQL collects", "databases.count", "HSQLDB_TELEMETRY_OPTOUT");
    assertThat(directory.resolve("dist/telemetry.jar")).isNotEmptyFile();
  }
}
