package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Does only what the empty page says, with the real agent and a real server. */
@Tag("full")
class FirstMessageIT {

  @TempDir Path folder;

  /** The newcomer's server, which ends by itself. */
  public static final class Server {
    private Server() {}

    public static void main(String[] arguments) throws InterruptedException {
      Vertx.vertx()
          .createHttpServer()
          .requestHandler(request -> request.response().end())
          .listen(0, "127.0.0.1")
          .await();
      Thread.sleep(Duration.ofMinutes(5).toMillis());
      System.exit(0);
    }
  }

  @ParameterizedTest
  @CsvSource({"--min-group=1, main h2, Vert.x", "--own-fleet, #services tbody th, shop"})
  void the_commands_on_the_empty_page_lead_to_a_message(String option, String element, String text)
      throws Exception {
    Files.copy(
        Path.of(System.getProperty("agent.jar", "")), folder.resolve("usage-telemetry-agent.jar"));
    writeServer();
    try (var collector = RunningCollector.start(folder.resolve("data"), option);
        var tab = new Browser(folder).open()) {
      tab.load(collector.page());
      assertThat(tab.evaluate("document.body.innerText")).contains("an hour after the start");

      var shell =
          new ProcessBuilder("sh", "-ec", tab.evaluate("document.querySelector('pre').innerText"));
      shell
          .environment()
          .merge(
              "PATH",
              System.getProperty("java.home") + "/bin",
              (path, jdk) -> jdk + File.pathSeparator + path);
      var server =
          shell
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("server.log").toFile())
              .start();
      try {
        await()
            .atMost(Duration.ofMinutes(4))
            .pollInterval(Duration.ofSeconds(1))
            .until(() -> !server.isAlive() || !collector.get("/").contains("There is no data yet"));
        assertThat(folder.resolve("server.log")).content().contains("Sending usage telemetry to");
        tab.load(collector.page());

        assertThat(tab.evaluate("document.querySelector('%s').innerText".formatted(element)))
            .contains(text);
        assertThat(tab.evaluate("document.body.innerText")).doesNotContain("-javaagent");
      } finally {
        server.descendants().forEach(ProcessHandle::destroyForcibly);
        server.destroyForcibly().waitFor();
      }
    }
  }

  private void writeServer() throws Exception {
    var manifest = new Manifest();
    var main = manifest.getMainAttributes();
    main.putValue("Manifest-Version", "1.0");
    main.putValue("Main-Class", Server.class.getName());
    main.putValue(
        "Class-Path",
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry ->
                entry.matches(".*(/io/vertx/.*|/io/netty/.*|/jackson-core/.*|/test-classes)"))
            .map(entry -> Path.of(entry).toUri().toString())
            .collect(Collectors.joining(" ")));
    new JarOutputStream(Files.newOutputStream(folder.resolve("my-server.jar")), manifest).close();
  }
}
