package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.ClientSources;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A war in Tomcat logs through SLF4J to the JDK's log, with its own logging.properties. */
@Tag("full")
class LogOfAWarIT {

  private static final String PROFILE =
      """
      { "id": "shop", "product": "Shop",
        "capture": {
          "server": { "on": "exit of shop.Listener.contextInitialized(..)", "means": "started" } },
        "message": { "lanes": { "number": "3" } } }
      """;

  private static final String LOGGING =
      """
      handlers=org.apache.juli.FileHandler
      org.apache.juli.FileHandler.directory=%s
      org.apache.juli.FileHandler.prefix=shop
      org.apache.juli.FileHandler.rotatable=false
      """;

  @TempDir Path directory;

  @Test
  void the_wars_own_file_gets_the_texts_with_the_agent_as_their_source() throws Exception {
    var tomcat = new Tomcat(Run.newest("tomcat"), directory);
    var slf4j = Artifacts.folder("slf4j-jdk14-2.0.16", "org.slf4j:slf4j-jdk14:2.0.16");
    var classPath = slf4j + "/*" + File.pathSeparator + Tomcat.home(tomcat.version()) + "/lib/*";
    var classes =
        ClientSources.compile(
            Built.jdk(), classPath, "commands/Listener.java", directory.resolve("classes"));
    tomcat.deploy(
        "shop",
        WebArchive.withListener("shop.Listener")
            .with("WEB-INF/classes", classes)
            .with("WEB-INF/classes/logging.properties", LOGGING.formatted(directory))
            .with("WEB-INF/lib", slf4j));
    var profile = Files.writeString(directory.resolve("shop.json"), PROFILE);

    try (var vendor = new Receiver();
        var process =
            tomcat.start(
                tomcat.scriptWithAgentInCatalinaOpts(
                    QuickSettings.reportingTo(vendor) + ",console=never,profiles=" + profile))) {
      assertThat(vendor.awaitAny().path("lanes").asInt()).isEqualTo(3);

      assertThat(directory.resolve("shop.log"))
          .content()
          .containsPattern("usage.telemetry.info \\RTelemetry")
          .contains("usage.telemetry.info Sending usage telemetry")
          .doesNotContain("reflect");
      assertThat(process.console()).doesNotContain("collects usage data");
    }
  }
}
