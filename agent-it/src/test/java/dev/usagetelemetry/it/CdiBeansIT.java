package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Jdk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A product has its own switch in a lazy bean of a real CDI container. */
@Tag("full")
@Tag("any-jdk")
class CdiBeansIT {

  private static final String PROFILE =
      """
      { "id": "shop", "product": "Shop", "company": "Example",
        "capture": {
          "shop": { "on": "entry of planted.CdiShop.run()", "means": "started" },
          "options": { "on": "construction of planted.CdiShop$Options(..)", "keep": "%s" },
          "instances": { "on": "construction of planted.CdiShop$Options(..)", "keep": "all" } },
        "optOut": { "if": "%s", "setting": "statistics" },
        "message": { "options": {
          "count": { "count": "instances", "about": "Settings" },
          "tls": { "flag": "shop.features.has('TLS')", "about": "TLS" },
          "mailer": { "flag": "shop.mailer exists and shop.mailer is planted.CdiShop$Mailer", "about": "Mail" },
          "statistics": { "flag": "shop.options.isStatistics()", "about": "Statistics" } } } }
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "weld,         settled, not options.isStatistics()",
    "weld,         first,   not options.statistics",
    "weld,         latest,  options exists and not options.isStatistics()",
    "weld,         latest,  not shop.options.statistics",
    "old weld,     latest,  not shop.options.statistics",
    "openwebbeans, latest,  not shop.options.isStatistics()"
  })
  void the_switch_is_read_in_the_bean_once_the_host_has_created_it(
      String container, String keep, String condition) throws IOException {
    var jars =
        switch (container) {
          case "weld" -> Artifacts.classPath("weld", "org.jboss.weld.se:weld-se-core:5.1.2.Final");
          case "old weld" ->
              Artifacts.classPath("weld-3", "org.jboss.weld.se:weld-se-core:3.0.1.Final");
          default ->
              Artifacts.classPath(
                  "openwebbeans",
                  "org.apache.openwebbeans:openwebbeans-se:4.0.3",
                  "jakarta.enterprise:jakarta.enterprise.cdi-api:4.0.1");
        };
    var text = Files.readString(Built.source("shop/CdiShop.java"));
    var source =
        Files.writeString(
            directory.resolve("CdiShop.java"),
            container.equals("old weld") ? text.replace("jakarta.", "javax.") : text);
    // This OpenWebBeans cannot read the class files of Java 25.
    var compiler = Jdk.required(17);
    var classes =
        ClientSources.compile(compiler, jars, source.toString(), directory.resolve("classes"));
    var profile =
        Files.writeString(directory.resolve("shop.json"), PROFILE.formatted(keep, condition));
    try (var receiver = new Receiver();
        var shop =
            new JavaCommand(directory)
                // As in an application server, a proxy then runs the constructor of its bean.
                .option("-Dorg.jboss.weld.construction.relaxed=false")
                .option("--add-opens=java.base/java.lang=ALL-UNNAMED") // for the old Weld
                .agent(
                    "profiles=%s,first-report=1s,interval=1s,endpoint=%s"
                        .formatted(profile, receiver.url()))
                .main(classes + File.pathSeparator + jars, "planted.CdiShop")
                .start()) {
      shop.awaitOnConsole("\"uptime\"");
      assertThat(shop.console())
          .containsPattern("cannot read statistics .* a bean that the application has not created")
          .doesNotContain("Created by");
      assertThat(receiver.bodies()).isEmpty();

      shop.say("true");
      receiver.awaitNext("{options: {count: 1, tls: true, mailer: true, statistics: true}}");
      assertThat(shop.console()).contains("Created by main").doesNotContain("mailer was created");

      shop.say("false");
      shop.awaitOnConsole("not sent, since you have opted out");
    }
  }
}
