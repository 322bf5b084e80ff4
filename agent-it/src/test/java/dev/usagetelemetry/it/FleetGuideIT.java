package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.document.FleetGuide;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Jdk;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The guide for platform teams works as written, against the real collector. */
@Tag("full")
@Tag("any-jdk")
class FleetGuideIT {

  @TempDir Path directory;

  @Test
  void known_and_unknown_servers_reach_the_page_as_their_services() throws Exception {
    var classes = ClientSources.compile(Built.jdk(), ".", "jvm/Listener.java", directory);
    var one = directory.resolve("one");
    var other = directory.resolve("other");
    try (var guide = new FleetGuide(directory);
        var unknown = guide.inImage(listener(classes)).start();
        var otherUnknown =
            guide.inImage(listener(classes)).variable("OTEL_SERVICE_NAME", "ledger").start();
        var tomcat = new EmbeddedServer(one).start(guide.inImage(new JavaCommand(one)));
        var otherTomcat = new EmbeddedServer(other).start(guide.inImage(new JavaCommand(other)))) {
      Wait.patiently("two messages of each product")
          .pollInterval(Duration.ofSeconds(2))
          .untilAsserted(() ->
              assertThat(guide.get("metrics"))
                  .contains("telemetry_messages_total{product=\"tomcat\"} 2")
                  .contains("telemetry_messages_total{product=\"jvm\"} 2"));

      assertThat(guide.get(""))
          .contains("All products", "Apache Tomcat", "Java server", "out of support");
      assertThat(guide.get("figures.txt"))
          .contains(
              "usage_telemetry_services{question=\"reported\",answer=\"yes\"} 2",
              "usage_telemetry_service_advisories{service=\"shop\",severity=\"high\"} 1");
      tomcat.awaitOnConsole("CVE-2026-1");
      assertThat(
              KeyStore.getInstance(
                      guide.trustInImage(Jdk.required(8), "jre/lib").toFile(),
                      Certificate.PASSWORD.toCharArray())
                  .size())
          .as("authorities that Java 8 has added")
          .isOne();
      assertThat(otherTomcat.console()).contains("Your organization collects usage data");
      for (var server : List.of(unknown, otherUnknown, tomcat, otherTomcat)) {
        assertThat(FleetGuide.complaints(server.console())).isEmpty();
      }
    }
  }

  /** OpenTelemetry's Operator sets the first variable in a pod, which replaces the image's. */
  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "NEITHER"})
  void a_pod_that_replaces_a_variable_sends_one_message(String variable) throws Exception {
    try (var guide = new FleetGuide(directory);
        var tomcat =
            new EmbeddedServer(directory)
                .start(
                    guide.inImage(new JavaCommand(directory)).variable(variable, "-Dof.the.pod"))) {
      tomcat.awaitOnConsole("CVE-2026-1");

      assertThat(guide.get("metrics")).contains("telemetry_messages_total{product=\"tomcat\"} 1");
      assertThat(tomcat.console()).containsOnlyOnce("Sending usage telemetry");
      assertThat(FleetGuide.complaints(tomcat.console())).isEmpty();
    }
  }

  /** BuildKit gives a folder that COPY creates the mode of the file, and some images lack /opt. */
  @Test
  void no_copy_into_an_image_locks_others_out_of_a_folder() throws IOException {
    var lines = new ArrayList<String>();
    lines.addAll(Files.readAllLines(FleetGuide.PAGE));
    try (var files = Files.walk(Built.documents())) {
      for (var file :
          files.filter(each -> each.toString().matches(".*\\.(md|Dockerfile)")).toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }

    assertThat(lines)
        .filteredOn(line -> line.matches("COPY .*--chmod.* /\\S+/\\S*"))
        .isNotEmpty()
        .allMatch(line -> line.contains("--chmod=755"));
  }

  private JavaCommand listener(Path classes) {
    return new JavaCommand(directory).main(classes.toString(), "planted.Listener", "http");
  }
}
