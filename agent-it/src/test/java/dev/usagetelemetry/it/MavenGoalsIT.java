package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.document.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No goal of the plug-in succeeds in a real Maven build without having done its job. */
@Tag("full")
@Tag("any-jdk")
class MavenGoalsIT {

  private static final String PACKAGE = "mvn --batch-mode package";
  private static final String INSTALL = "mvn --batch-mode install";

  private static final String SECOND_EDITION =
      """
      <execution><id>eu</id><goals><goal>brand</goal><goal>documents</goal></goals>
        <configuration><settings><consent>opt-in</consent></settings>%s</configuration>
      </execution></executions>
      """;

  @TempDir Path directory;
  @AutoClose private Terminal terminal;

  @BeforeEach
  void install() throws Exception {
    terminal = new Terminal(directory, Optional.empty()).withOwnMavenRepository();
    terminal.run(MavenPluginIT.installation());
    writeServer("workers");
    writeProfile("job-server", "workers");
  }

  @Test
  void two_editions_share_no_jar_no_classifier_and_no_documents() throws Exception {
    var own = "";
    for (var parameter : new String[] {"jar", "classifier", "outputDirectory"}) {
      writePom("", SECOND_EDITION.formatted(own));
      assertThat(terminal.fail(PACKAGE)).contains("Give each its own <" + parameter + ">");
      own += "<%1$s>eu-%1$s</%1$s>".formatted(parameter);
    }
    writePom("", SECOND_EDITION.formatted(own));

    terminal.run(PACKAGE + " package");

    assertThat(directory.resolve("eu-outputDirectory/TELEMETRY.md")).content().contains("_OPTIN");
    assertThat(directory.resolve("target/usage-telemetry/TELEMETRY.md"))
        .content()
        .doesNotContain("_OPTIN");
  }

  @Test
  void a_second_product_is_checked_documented_and_compared_with_the_released_jar_of_this_version()
      throws Exception {
    var gateway =
        "<otherProfiles><other>gateway.json</other><other>hikaricp</other></otherProfiles>";
    writeServer("workers, routes");
    writeProfile("gateway", "routes");
    writePom(gateway, "</executions>");
    terminal.run(INSTALL);
    assertThat(directory.resolve("target/usage-telemetry/schema/gateway.json")).exists();
    assertThat(directory.resolve("target/usage-telemetry/gateway/TELEMETRY.md"))
        .content()
        .contains("load.routes");

    writeServer("workers, paths");
    assertThat(terminal.fail(PACKAGE)).containsPattern("gateway.json:.*server.routes");

    // The POM still has the version 1.0, which these fragments name as the last release.
    writeProfile("gateway", "paths");
    writePom(gateway + MavenPluginIT.xmlUnder("Guard the fields of a release"), "</executions>");
    assertThat(terminal.fail(PACKAGE)).contains("gateway: load.routes was removed");

    writeServer("threads, paths");
    writeProfile("job-server", "threads");
    writePom(
        "<olderVersions><olderVersion><artifact>com.example:job-server:1.0</artifact></olderVersion></olderVersions>",
        "</executions>");
    assertThat(terminal.fail(PACKAGE)).contains("absent in com.example:job-server:1.0");

    writePom("<lastRelease>target/usage-telemetry/telemetry.jar</lastRelease>", "</executions>");
    assertThat(terminal.fail(PACKAGE)).contains("lastRelease is the jar that this build writes");
  }

  private void writePom(String configuration, String endOfExecutions) throws IOException {
    var pom = MavenPluginIT.pom("1.0", "", configuration).replace("</executions>", endOfExecutions);
    Files.writeString(directory.resolve("pom.xml"), pom);
  }

  private void writeServer(String fields) throws IOException {
    Files.writeString(
        Files.createDirectories(directory.resolve("src/main/java/jobs")).resolve("Server.java"),
        "package jobs; public class Server { int %s; void start() {} }".formatted(fields));
  }

  private void writeProfile(String id, String field) throws IOException {
    Files.writeString(
        directory.resolve(id + ".json"),
        """
        { "id": "%1$s", "product": "%1$s",
          "capture": { "server": { "on": "exit of jobs.Server.start()", "means": "started" } },
          "message": { "load": { "%2$s": { "count": "server.%2$s", "about": "A number" } } } }
        """
            .formatted(id, field));
  }
}
