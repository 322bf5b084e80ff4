package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.PrintedSchema;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.document.Terminal;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.Network;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the walk-through in docs/vendors.md as written and in order. */
@Tag("full")
@Tag("any-jdk")
class VendorsGuideIT {

  /** The heading of the commands that this test runs. */
  static final String HEADING = "A server of your own, in ten minutes";

  @TempDir Path directory;

  @Test
  void the_guide_produces_a_profile_and_a_valid_message() throws Exception {
    var commands = 0;
    try (var terminal = new Terminal(directory, Network.createIsolated(directory))) {
      for (var block : FencedBlock.in(Built.documents().resolve("vendors.md"))) {
        if (block.heading().equals(HEADING) && block.isCommand()) {
          terminal.run(block.text());
          commands++;
        } else if (block.heading().equals(HEADING) && block.language().equals("jsonc")) {
          assertThat(directory.resolve("hsqldb.json")).content().contains("guessed");
          Files.writeString(directory.resolve("hsqldb.json"), block.text());
        }
      }
    }
    assertThat(commands).isEqualTo(8);

    var message = Files.readString(directory.resolve("message.json"));
    assertThat(Receiver.parse(message).at("/version").asString()).isEqualTo("2.7.4");
    assertThat(Receiver.parse(message).at("/databases/count").asInt()).isEqualTo(1);
    var schema = new PrintedSchema(Files.readString(directory.resolve("schema.json")));
    schema.assertValid(List.of(message));
    assertThat(directory.resolve("what-we-collect.html"))
        .content()
        .contains("What HyperSQL collects", "databases.count", "HSQLDB_TELEMETRY_OPTOUT");
    assertThat(directory.resolve("hsqldb-telemetry.jar")).isNotEmptyFile();
  }
}
