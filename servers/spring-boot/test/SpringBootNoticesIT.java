package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The Tomcat and the Spring Framework inside an application. {@code -Dit.advisories=PATH} takes
 * OSV's export in place of the records here.
 */
class SpringBootNoticesIT {

  private static final String RECORDS =
      """
      [{"id": "CVE-2024-34750", "database_specific": {"severity": "HIGH"},
       "affected": [{"package": {"ecosystem": "Maven", "name": "org.apache.tomcat.embed:tomcat-embed-core"},
        "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "10.1.0-M1"}, {"fixed": "10.1.25"}]}]}]},
       {"id": "CVE-2024-38816", "database_specific": {"severity": "HIGH"},
       "affected": [{"package": {"ecosystem": "Maven", "name": "org.springframework:spring-webmvc"},
        "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "6.1.0"}, {"fixed": "6.1.13"}]}]}]}]
      """;

  @TempDir Path directory;

  @Test
  void it_logs_the_advisories_of_a_component_and_a_library_once_and_says_what_it_has_not_checked()
      throws Exception {
    var records = Files.writeString(directory.resolve("osv.json"), RECORDS).toString();
    var jars =
        Artifacts.classPath(
            "spring-boot-web-3.2.5", "org.springframework.boot:spring-boot-starter-web:3.2.5");
    var classes =
        ClientSources.compile(
            Built.jdk(), jars, "spring-boot/OldApplication.java", directory.resolve("classes"));
    try (var collector =
            CollectorJar.start(
                directory.resolve("collector"),
                "--advisories=" + System.getProperty("it.advisories", records));
        var process =
            new JavaCommand(directory)
                .option("-Xmx200m")
                .main(classes + File.pathSeparator + jars, "planted.OldApplication")
                .argument("--server.address=127.0.0.1", "--server.port=0")
                .agent("first-report=PT1S,interval=PT1S,notices=true,endpoint=" + collector.url())
                .start()) {
      collector.awaitMessages(3);

      assertThat(OurLines.complaints(process.console()))
          .satisfiesOnlyOnce(line ->
              assertThat(line)
                  .containsPattern(
                      "Apache Tomcat 10\\.1\\.20\\.0 is affected by .* Version 10\\.1\\.\\d+ fixes"))
          .satisfiesOnlyOnce(line ->
              assertThat(line)
                  .containsPattern(
                      "Spring 6\\.1\\.6 is affected by .* filed under org\\.springframework:spring-web"))
          .satisfiesOnlyOnce(
              line -> assertThat(line).containsPattern("not checked: .*Jackson 2\\.15\\.4"));
      var page = Files.readString(collector.publish("--advisories=" + records));
      assertThat(page.replaceAll("(<[^>]*>|\\s)+", " "))
          .containsPattern("CVE-2024-34750 .{0,200}Apache Tomcat .{0,200}10\\.1\\.25")
          .contains("CVE-2024-38816");
    }
  }
}
