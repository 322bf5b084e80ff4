package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Applications;
import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program opens a port long before it starts the framework whose configuration opts out. */
@Tag("full")
@Tag("any-jdk")
class EarlyPortIT {

  private static final String NAMED = "product=Shop";
  private static final String SPRING_MAIN = "org.example.blog.Blog";
  private static final String WAITS = "Usage telemetry: the first message waits up to a minute";

  @TempDir Path directory;
  private Receiver receiver;

  @BeforeEach
  void startEndpoint() throws IOException {
    receiver = new Receiver();
  }

  @AfterEach
  void stopEndpoint() {
    receiver.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {NAMED, "profiles=short.json", "profiles=listening.json"})
  void the_first_message_waits_for_the_opt_out_of_spring_boot(String settings) throws Exception {
    var profile =
        "{ \"id\": \"shop\", \"product\": \"Shop\", \"message\": {}, \"capture\": { %s } }";
    Files.writeString(
        directory.resolve("short.json"),
        profile.formatted("\"main\": { \"on\": \"entry of EarlyPort.main(..)\" }"));
    Files.writeString(
        directory.resolve("listening.json"),
        profile.formatted(
            "\"port\": { \"on\": \"exit of java.net.ServerSocket.bind(..)\", \"means\": \"started\" }"));
    assertOptOutCounts(settings, springBoot(), SPRING_MAIN);
  }

  @Test
  void the_first_message_waits_for_the_opt_out_of_quarkus() throws Exception {
    var versions =
        Map.of("quarkus.platform.version", TestedVersions.newest("quarkus"), "extension", "arc");
    var jar = Applications.build("quarkus-shop", versions).resolve("quarkus-app/quarkus-run.jar");
    assertOptOutCounts(NAMED, jar.toString(), "io.quarkus.bootstrap.runner.QuarkusEntryPoint");
  }

  @Test
  void without_an_opt_out_the_message_follows_the_start_of_the_framework() throws Exception {
    try (var server = startAndWait(NAMED, springBoot(), SPRING_MAIN)) {
      server.awaitOnConsole(WAITS);
      assertThat(Files.readString(directory.resolve("loaded"))).doesNotContain("springframework");
      server.say("start");
      assertThat(receiver.awaitAny().path("components").has("springBoot")).isTrue();
      assertThat(server.console()).containsOnlyOnce(WAITS);
    }
  }

  private void assertOptOutCounts(String settings, String classPath, String main) throws Exception {
    var file = Files.createDirectory(directory.resolve("config")).resolve("application.properties");
    Files.writeString(file, "usage.telemetry.optout=true");
    try (var server = startAndWait(settings, classPath, main)) {
      server.say("start");
      server.awaitOnConsole("not sent, since you have opted out");
      assertThat(receiver.bodies()).isEmpty();
    }
  }

  /** Starts the program, and waits until its first message is overdue. */
  private JavaProcess startAndWait(String settings, String classPath, String main)
      throws IOException {
    var classes = directory.resolve("classes");
    ClientSources.compile(Built.jdk(), ".", "short/EarlyPort.java", classes);
    var server =
        new JavaCommand(directory)
            .option("-Xlog:class+load:file=loaded")
            .option("-Dspring.main.web-application-type=none", "-Dspring.main.cloud-platform=none")
            .agent(settings + ",first-report=1s,interval=1s,endpoint=" + receiver.url())
            .main(classes + File.pathSeparator + classPath, "EarlyPort", main)
            .start();
    server.awaitOnConsole("usage data about");
    Wait.pause(Duration.ofSeconds(5));
    return server;
  }

  private String springBoot() throws IOException {
    var version = "3.5.9";
    var libraries =
        Artifacts.classPath(
            "spring-boot-web-" + version,
            "org.springframework.boot:spring-boot-starter-web:" + version);
    var classes = directory.resolve("blog");
    return ClientSources.compile(Built.jdk(), libraries, "short/Blog.java", classes)
        + File.pathSeparator
        + libraries;
  }
}
