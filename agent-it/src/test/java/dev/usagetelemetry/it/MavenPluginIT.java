package dev.usagetelemetry.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.document.Terminal;
import dev.usagetelemetry.it.host.VendorsProject;
import dev.usagetelemetry.it.process.Jdk;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A vendor's second release, built with the fragments of docs/branding.md. */
@Tag("full")
@Tag("any-jdk")
class MavenPluginIT {

  private static final String COMPANY = "Müller \"M\" Söhne \\ #1";

  /** From outside the module, as in a build of several. */
  private static final String PACKAGE = "mvn --batch-mode --file 'job server/pom.xml' package";

  private static final String COMPILER =
      """
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.14.1</version>
        <configuration><release>17</release></configuration>
      </plugin>
      """;

  private static final String INSTALL_PLATFORM =
      "mvn -q install:install-file '-Dfile=job server/platform.jar' -DgroupId=com.example"
          + " -DartifactId=platform -Dversion=1 -Dpackaging=jar -DgeneratePom";

  private static final String PLATFORM =
      """
      <dependencies><dependency>
        <groupId>com.example</groupId><artifactId>platform</artifactId><version>1</version>
        <scope>provided</scope>
      </dependency></dependencies>
      """;

  @TempDir Path directory;

  @Test
  void the_build_fails_for_a_renamed_member_or_a_lost_field_but_not_for_a_known_difference()
      throws Exception {
    var project = new VendorsProject(Files.createDirectory(directory.resolve("job server")));
    try (var terminal = new Terminal(directory, Optional.empty()).withOwnMavenRepository()) {
      terminal.run(installation());
      project.writePlatform();
      terminal.run(INSTALL_PLATFORM);
      project.serverHas("count");
      project.profileReads("count");
      writePom(project, "1.0", "<supportEnds>2028-06-30</supportEnds>");
      terminal.run(PACKAGE.replace("package", "install"));
      assertThat(project.folder().resolve("target/usage-telemetry/TELEMETRY.md"))
          .content(UTF_8)
          .contains("Müller \"M\" Söhne", "queues.count", "NightlyBackup");
      var branded = project.folder().resolve("target/usage-telemetry/telemetry.jar");
      try (var jar = FileSystems.newFileSystem(branded)) {
        assertThat(Files.readString(jar.getPath("agent/brand.properties")))
            .contains("support-ends=2028-06-30");
      }

      writePom(
          project,
          "2.0",
          xmlUnder("Check older versions") + xmlUnder("Guard the fields of a release"));
      project.serverHas("count", "pausedCount");
      project.profileReads("count", "pausedCount");
      assertThat(terminal.run(PACKAGE))
          .contains("accepted: absent in com.example:job-server:1.0", "added: queues.pausedCount");

      project.serverHas("total", "pausedCount");
      assertThat(terminal.fail(PACKAGE))
          .contains("job-server.json:5: differs  message.queues.count: absent in this build");

      project.profileReads("pausedCount");
      project.profileAlsoCountsAt("entry of jobs.Server.execute(jobs.Task)");
      assertThat(terminal.fail(PACKAGE))
          .containsPattern("error +capture.tasks: .*execute exists in no");

      project.profileReads("pausedCount");
      assertThat(terminal.fail(PACKAGE)).contains("queues.count was removed");

      // As in a parent POM, which binds the goals for its modules.
      var parent =
          xmlUnder("Maven")
              .replaceFirst("(?s)<dependencies>.*</dependencies>", "")
              .replaceFirst("<profile>.*</profile>", "<skip>true</skip>");
      Files.writeString(project.folder().resolve("pom.xml"), parent);
      assertThat(terminal.run(PACKAGE)).contains("Skipped");
    }
  }

  @Test
  void the_classes_of_a_war_that_the_module_depends_on_count() throws Exception {
    var war = new VendorsProject(Files.createDirectory(directory.resolve("war")));
    war.writePlatform();
    war.serverHas("count");
    var distribution = new VendorsProject(Files.createDirectory(directory.resolve("job server")));
    distribution.profileReads("count");
    var dependency = PLATFORM.replace("<scope>provided</scope>", "<type>war</type>");
    Files.writeString(distribution.folder().resolve("pom.xml"), pom("1.0", dependency, ""));
    try (var terminal = new Terminal(directory, Optional.empty()).withOwnMavenRepository()) {
      terminal.run(installation());
      terminal.run(
          "javac -d app/WEB-INF/classes war/platform/Platform.java war/src/main/java/jobs/*.java"
              + " && jar --create --file app.war -C app .");
      terminal.run(
          INSTALL_PLATFORM
              .replace("job server/platform.jar", "app.war")
              .replace("packaging=jar", "packaging=war"));

      assertThat(terminal.run(PACKAGE)).contains("0 findings");
    }
  }

  @Test
  void it_works_with_the_oldest_maven_and_jdk_that_the_manual_names() throws Exception {
    var maven =
        Artifacts.distribution("org.apache.maven", "apache-maven", "3.8.1", "tar.gz", "bin");
    var project = new VendorsProject(Files.createDirectory(directory.resolve("job server")));
    project.writePlatform();
    project.serverHas("count");
    project.profileReads("count");
    writePom(project, "1.0", "");
    var build =
        "JAVA_HOME='%s' '%s/bin/'%s --show-version".formatted(Jdk.required(17), maven, PACKAGE);
    try (var terminal = new Terminal(directory, Optional.empty()).withOwnMavenRepository()) {
      assertThat(terminal.run(installation() + INSTALL_PLATFORM + "\n" + build))
          .contains("Apache Maven 3.8.1", "Java version: 17", "0 findings");
    }
    assertThat(project.folder().resolve("target/usage-telemetry/telemetry.jar")).isNotEmptyFile();
  }

  /** Installs the two jars by hand, as scripts do that were written for 1.2.0. */
  static String installation() throws IOException {
    var version =
        xmlUnder("Maven").replaceFirst("(?s).*plugin</artifactId>\\s*<version>([^<]+).*", "$1");
    var group = xmlUnder("Maven").replaceFirst("(?s).*<plugin>\\s*<groupId>([^<]+).*", "$1");
    var command =
        "mvn -q install:install-file -Dfile=%1$s.jar -DgroupId="
            + group
            + " -DartifactId=%1$s"
            + " -Dversion=%2$s -Dpackaging=jar -DgeneratePom\n";
    return command.formatted("usage-telemetry-agent", version)
        + command.formatted("usage-telemetry-maven-plugin", version);
  }

  private static void writePom(VendorsProject project, String version, String configuration)
      throws IOException {
    Files.writeString(project.folder().resolve("pom.xml"), pom(version, PLATFORM, configuration));
  }

  /** The guide's POM, for a module with classes and a version of its own. */
  static String pom(String version, String dependencies, String configuration) throws IOException {
    return xmlUnder("Maven")
        .replaceFirst("<release>.*</release>", "")
        .replaceFirst("(?s)<packaging>.*</dependencies>", dependencies)
        .replace("distribution", "job-server")
        .replace("hsqldb", "job-server")
        .replace("<version>1.0<", "<version>" + version + "<")
        .replace("Example Ltd", COMPANY)
        .replace("</configuration>", configuration + "</configuration>")
        .replace("</plugins>", COMPILER + "</plugins>");
  }

  /** Returns the XML that the manual shows under a heading. */
  static String xmlUnder(String heading) throws IOException {
    return FencedBlock.in(Built.documents().resolve("branding.md")).stream()
        .filter(block -> block.heading().equals(heading) && block.language().equals("xml"))
        .map(FencedBlock::text)
        .collect(Collectors.joining());
  }
}
