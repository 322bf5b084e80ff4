package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.document.FleetGuide;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guide for platform teams works as written, against the real collector. */
@Tag("full")
@Tag("any-jdk")
class FleetGuideIT {

  @TempDir Path directory;

  @Test
  void known_and_unknown_servers_reach_the_page_with_a_policy_and_without() throws Exception {
    var classes = ClientSources.compile(Built.jdk(), ".", "jvm/Listener.java", directory);
    var one = directory.resolve("one");
    var other = directory.resolve("other");
    try (var guide = new FleetGuide(directory);
        var unknown = guide.inImage(listener(classes)).start();
        var redirectedUnknown = guide.inImageWithPolicy(listener(classes)).start();
        var tomcat = new EmbeddedServer(one).start(guide.inImage(new JavaCommand(one)));
        var redirectedTomcat =
            new EmbeddedServer(other).start(guide.inImageWithPolicy(new JavaCommand(other)))) {
      Wait.patiently("two messages of each product")
          .pollInterval(Duration.ofSeconds(2))
          .untilAsserted(
              () ->
                  assertThat(guide.get("metrics"))
                      .contains("telemetry_messages_total{product=\"tomcat\"} 2")
                      .contains("telemetry_messages_total{product=\"jvm\"} 2"));

      assertThat(guide.get(""))
          .contains("All products", "Apache Tomcat", "Java server", "out of support");
      assertThat(tomcat.console()).contains("Your platform team collects usage data");
      assertThat(redirectedTomcat.console()).contains("Your organization collects usage data");
      for (var server : List.of(unknown, redirectedUnknown, tomcat, redirectedTomcat)) {
        assertThat(OurLines.complaints(server.console())).isEmpty();
      }
    }
  }

  private JavaCommand listener(Path classes) {
    return new JavaCommand(directory).main(classes.toString(), "planted.Listener", "http");
  }
}
