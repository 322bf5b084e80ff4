package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One Spring Boot application with a database reports to a fleet's collector three times: patched,
 * with an affected Spring, and with that Spring as a war in Tomcat. {@code -Dit.advisories=PATH}
 * and {@code -Dit.support=FILE} take the two real downloads in place of the data here.
 */
class GreenServiceIT {

  /** Its Spring Framework is 6.1.13. */
  private static final String OLD_BOOT = "3.3.4";

  private static final String RECORD =
      """
      {"id": "%s", "database_specific": {"severity": "HIGH"},
       "affected": [{"package": {"ecosystem": "Maven", "name": "%s"},
        "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "%s"}]}]}]}
      """;

  @TempDir Path directory;

  @Test
  void a_patched_service_is_green_an_affected_jar_is_red_and_its_war_is_not_green()
      throws Exception {
    var downloads =
        new String[] {
          "--own-fleet",
          "--advisories=" + System.getProperty("it.advisories", export().toString()),
          "--versions=" + System.getProperty("it.support", support().toString())
        };
    try (var collector = CollectorJar.start(directory.resolve("collector"), downloads)) {
      var patchedStatus = report(collector, "patched", jar(TestedVersions.newest("spring-boot")));
      var jarStatus = report(collector, "as-jar", jar(OLD_BOOT));
      var warStatus = report(collector, "as-war", war(OLD_BOOT));
      var page = collector.publish(downloads);
      var metrics = Files.readString(page.resolveSibling("figures.txt"));

      assertThat(row(page, "patched"))
          .containsPattern("none known checked: Spring Boot, HikariCP, .* supported checked: ")
          .doesNotContain("not checked");
      assertThat(patchedStatus).contains("HikariCP").doesNotContain("not checked", "is affected");
      assertThat(metrics)
          .contains("service_advisories{service=\"patched\",severity=\"\"} 0")
          .doesNotContain("service_advisory{service=\"patched\"");

      assertThat(row(page, "as-jar")).containsPattern("(critical|high): CVE-");
      assertThat(jarStatus).contains("Spring 6.1.13 is affected");
      assertThat(metrics)
          .contains("service_advisory{service=\"as-jar\",advisory=\"CVE-2024-38819\"");

      assertThat(row(page, "as-war"))
          .contains("not checked: Jackson, Log4j, Logback, SnakeYAML, Spring")
          .doesNotContain("none known");
      assertThat(warStatus).contains("not checked: the libraries of Spring Boot " + OLD_BOOT);
      assertThat(metrics).doesNotContain("service_advisories{service=\"as-war\"");
    }
  }

  /** Like OSV's export, it names thousands of packages, and HikariCP is not among them. */
  private Path export() throws IOException {
    var records = new StringBuilder();
    records.append(
        RECORD.formatted("CVE-2024-38819", "org.springframework:spring-webmvc", "6.1.14"));
    records.append(RECORD.formatted("OLD-1", "org.springframework.boot:spring-boot", "1.0.0"));
    records.append(RECORD.formatted("OLD-2", "org.apache.tomcat:tomcat-catalina", "1.0.0"));
    for (var at = 0; at < 2_000; at++) {
      records.append(RECORD.formatted("OTHER-" + at, "com.example:other" + at, "1.0.0"));
    }
    return Files.writeString(directory.resolve("osv.json"), records);
  }

  private Path support() throws IOException {
    var lines =
        Stream.concat(
            Stream.of("spring-boot 4", "spring 7", "tomcat 11"),
            IntStream.rangeClosed(17, 40).mapToObj(release -> "java " + release));
    return Files.write(
        directory.resolve("support.txt"),
        lines.map(line -> line + " 2020-01-01 2090-01-01").toList());
  }

  private static String[] artifacts(String boot, String... more) {
    return Stream.concat(
            Stream.of(
                "import:org.springframework.boot:spring-boot-dependencies:" + boot,
                "org.springframework.boot:spring-boot-starter-web:" + boot,
                "org.springframework.boot:spring-boot-starter-jdbc:" + boot,
                "com.h2database:h2:2.3.232"),
            Stream.of(more))
        .toArray(String[]::new);
  }

  private Path classes(String boot) throws IOException {
    return ClientSources.compile(
        Built.jdk(), classPath(boot), "fleet/Orders.java", directory.resolve("classes-" + boot));
  }

  private static String classPath(String boot) throws IOException {
    return Artifacts.classPath("spring-boot-database-" + boot, artifacts(boot));
  }

  private JavaCommand jar(String boot) throws IOException {
    return new JavaCommand(Files.createDirectories(directory.resolve("jar-" + boot)))
        .option("-Xmx200m")
        .main(classes(boot) + File.pathSeparator + classPath(boot), "planted.Orders")
        .argument("--server.address=127.0.0.1", "--server.port=0");
  }

  private JavaCommand war(String boot) throws IOException {
    var libraries =
        Artifacts.folder(
            "spring-boot-database-war-" + boot,
            artifacts(boot, "-org.springframework.boot:spring-boot-starter-tomcat"));
    var war =
        WebArchive.running().with("WEB-INF/lib", libraries).with("WEB-INF/classes", classes(boot));
    return new Tomcat(Run.of(TestedVersions.newest("tomcat")), directory)
        .deploy("ROOT", war)
        .bootstrap("start");
  }

  /** Runs a service until it has logged the answer to a message, and returns its status. */
  private String report(CollectorJar collector, String service, JavaCommand command)
      throws IOException {
    var policy =
        Files.writeString(
            directory.resolve("policy.properties"),
            "mode=redirect\nservice-from=OTEL_SERVICE_NAME\nendpoint=" + collector.url());
    try (var process =
        command
            .variable("USAGE_TELEMETRY_POLICY", policy.toString())
            .variable("OTEL_SERVICE_NAME", service)
            .agent("first-report=PT1S,notices=true")
            .start()) {
      process.awaitOnConsole("Usage telemetry: checked: ");
      // The agent logs the lines of one answer in a row, and "status" shows all of them at once.
      var status =
          new JavaCommand(directory).jar(Built.agent(), "status", process.pidOfJvm()).run().out();
      System.out.println(service + ":\n" + status);
      return status;
    }
  }

  private static String row(Path page, String service) throws IOException {
    var row =
        Pattern.compile("scope=\"row\">(" + service + "<.*?)</tr>", Pattern.DOTALL)
            .matcher(Files.readString(page));
    assertThat(row.find()).as(service).isTrue();
    var words = row.group(1).replaceAll("(<[^>]*>|&nbsp;|\\s)+", " ");
    System.out.println(words);
    return words;
  }
}
