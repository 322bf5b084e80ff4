package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.document.Terminal;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Follows "Your next release" in docs/branding.md: three releases that the Maven plug-in has built
 * report to one collector.
 */
@Tag("full")
@Tag("any-jdk")
class NextReleaseIT {
  private static final String SERVER =
      """
      package jobs;
      public class Server {
        static final Server ONE = new Server();
        String version = "%s", store = System.getProperty("store");
        boolean tls = true;
        int timeout = %s, workers = 4;
        void start() {}
        void run(String command) {}
        public static void main(String[] commands) throws Exception {
          ONE.start();
          for (String command : commands) ONE.run(command);
          Thread.sleep(600_000);
        }
      }
      """;

  private static final String PROFILE =
      """
      {"id": "job-server", "product": "Job Server",
       "capture": {"server": {"on": "exit of jobs.Server.start()", "means": "started"},
         "commands": {"on": "entry of jobs.Server.run(..)", "take": "argument 1", "keep": "count"}},
       "message": {"version": {"version": "server.version"}, %s}}
      """;

  private static final List<String> FIELDS =
      List.of(
          """
          "tls": {"flag": "server.tls"}, "timeout": {"count": "server.timeout", "unit": "seconds"},
          "workers": {"count": "server.workers"}, "store": {"token": "server.store", "of": ["Disk", "Tape"]},
          "commands": {"tally": "commands", "of": ["Put"], "else": "Other"}
          """,
          """
          "tls": {"token": {"server.tls": "On"}, "else": "Off"}, "timeout": {"count": "server.timeout", "unit": "seconds"},
          "threads": {"count": "server.workers"}, "store": {"token": "server.store", "of": ["Disk", "Tape"]},
          "commands": {"tally": "commands", "of": ["Put", "Xml"], "else": "Other", "deprecated": {"Xml": {"removal": "3.0"}}}
          """,
          """
          "tls": {"token": {"server.tls": "On"}, "else": "Off"}, "timeout": {"count": "server.timeout", "unit": "milliseconds"},
          "threads": {"count": "server.workers"}, "store": {"token": "server.store", "of": ["Disk", "Cloud"]},
          "commands": {"tally": "commands", "of": ["Put"], "else": "Other"}
          """);

  @TempDir Path directory;

  @Test
  void the_newest_schema_alone_puts_three_releases_on_one_page() throws Exception {
    try (var terminal = new Terminal(directory, Optional.empty()).withOwnMavenRepository()) {
      terminal.run(MavenPluginIT.installation());
      for (var release = 1; release <= FIELDS.size(); release++) {
        writeProject(release);
        terminal.run("mvn --batch-mode --file " + release + "/pom.xml install");
      }
    }
    try (var collector = CollectorJar.start(directory.resolve("collector"), schema(3));
        var first = serve(1, "Tape", collector);
        var second = serve(2, "Disk", collector);
        var third = serve(3, "Cloud", collector)) {
      collector.awaitMessages(3);
      assertThat(List.of(first, second, third)).allMatch(JavaProcess::isAlive);
      assertThat(collector.log()).doesNotContain("WARN");

      // Going back to the first schema loses nothing.
      var product =
          JsonMapper.shared()
              .readTree(collector.publish(schema(1)).resolveSibling("figures.json"))
              .at("/products/0");
      assertThat(groups(product, "store")).isEqualTo(Map.of("Tape", 1, "Disk", 1, "Cloud", 1));
      assertThat(groups(product, "tls")).isEqualTo(Map.of("On", 2, "absent", 1));
      assertThat(groups(product, "tls_flag")).isEqualTo(Map.of("yes", 1, "absent", 2));
      Map.of("workers", 2, "threads", 1, "timeout_seconds", 1, "timeout", 2)
          .forEach((field, absent) ->
              assertThat(groups(product, field))
                  .as(field)
                  .hasSize(2)
                  .containsEntry("absent", absent));
      assertThat(product.at("/deprecations/0/feature").stringValue()).isEqualTo("commands.Xml");
      assertThat(product.at("/deprecations/0/weeks/0/users").intValue()).isEqualTo(1);
      assertThat(product.at("/deprecations/0/weeks/0/reporting").intValue()).isEqualTo(1);
    }
  }

  private void writeProject(int release) throws IOException {
    var project = directory.resolve(String.valueOf(release));
    var sources = Files.createDirectories(project.resolve("src/main/java/jobs"));
    Files.writeString(
        sources.resolve("Server.java"),
        SERVER.formatted(release + ".0", release < 3 ? 30 : 30_000));
    Files.writeString(
        project.resolve("job-server.json"), PROFILE.formatted(FIELDS.get(release - 1)));
    var last =
        release == 1
            ? ""
            : MavenPluginIT.xmlUnder("Your next release")
                .replace(":1.0<", ":" + (release - 1) + ".0<");
    Files.writeString(project.resolve("pom.xml"), MavenPluginIT.pom(release + ".0", "", last));
  }

  private String schema(int release) {
    return "--schema="
        + directory.resolve(release + "/target/usage-telemetry/schema/job-server.json");
  }

  private JavaProcess serve(int release, String store, CollectorJar collector) throws IOException {
    var target = directory.resolve(release + "/target");
    return new JavaCommand(target)
        .agent(
            target.resolve("usage-telemetry/telemetry.jar"),
            "first-report=PT3S,endpoint=" + collector.url())
        .option("-Dstore=" + store)
        .main(target.resolve("classes").toString(), "jobs.Server", "Put", "Xml")
        .start();
  }

  private static Map<String, Integer> groups(JsonNode product, String field) {
    return product
        .path("charts")
        .valueStream()
        .filter(chart -> chart.path("id").stringValue().equals(field))
        .flatMap(chart -> chart.path("rows").valueStream())
        .collect(Collectors.toMap(row -> row.get(0).stringValue(), row -> row.get(1).intValue()));
  }
}
