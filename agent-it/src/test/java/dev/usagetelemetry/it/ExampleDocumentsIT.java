package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.process.AgentTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The documents that the jar writes match those that are kept: for Apache Kafka as built in, and
 * for the vendor's jar in docs/examples. {@code -Dit.write-pages=true} rewrites them.
 */
@Tag("full")
@Tag("any-jdk")
class ExampleDocumentsIT {

  private static final Map<String, String> PAPERS =
      Map.of("review", "review.md", "record", "record.md", "html", "what-we-collect.html");

  @TempDir Path directory;

  @Test
  void the_kafka_documents_are_up_to_date() throws Exception {
    var kept = Built.documents().resolveSibling("agent-it/src/test/resources/documents/kafka");
    assertUpToDate(Built.agent(), "kafka", kept);
  }

  @Test
  void the_vendor_documents_are_complete_and_up_to_date() throws Exception {
    var example = examples().resolve("hsqldb");
    var jar = directory.resolve("hsqldb-telemetry.jar");
    AgentTool.in(directory)
        .succeed(
            "brand %s --profile %s --facts %s --set company=%s"
                + " --set consent=opt-in --set privacy=strict --set receipt=true"
                + " --set endpoint=https://telemetry.example.com/hsqldb"
                + " --set more-information=https://example.com/telemetry",
            jar, example.resolve("hsqldb.json"), example.resolve("facts.json"), "Example Ltd");
    assertUpToDate(jar, "hsqldb", example);
    compare(
        example.resolve("manifest.json"), new AgentTool(directory, jar).succeed("manifest hsqldb"));
    assertThat(Files.readString(example.resolve("review.md")))
        .doesNotContain("not specified", "WARNING");
  }

  private void assertUpToDate(Path jar, String profile, Path kept) throws IOException {
    for (var paper : PAPERS.entrySet()) {
      compare(
          kept.resolve(paper.getValue()),
          new AgentTool(directory, jar)
              .succeed("dictionary %s --format %s", profile, paper.getKey()));
    }
  }

  private static void compare(Path file, String now) throws IOException {
    if (Boolean.getBoolean("it.write-pages")) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, now);
    }
    assertThat(file).content().isEqualTo(now);
  }

  private static Path examples() {
    return Built.documents().resolve("examples");
  }
}
