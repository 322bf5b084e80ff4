package dev.usagetelemetry.collector.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs commands of the built jar on a machine that a test has prepared. */
final class Machine {

  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

  private final List<String> java;
  private final Path folder;

  /**
   * Runs nothing yet.
   *
   * @param folder to work in
   * @param java what starts the JVM, with its options
   */
  Machine(Path folder, String... java) {
    this.folder = folder;
    this.java = List.of(java);
  }

  ProcessBuilder builder(String words) {
    var command = new ArrayList<>(java);
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xmx256m",
            "-jar",
            RunningCollector.JAR));
    command.addAll(List.of(words.split(" ")));
    return new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
  }

  RunningCollector.Result attempt(String words) throws IOException, InterruptedException {
    var process = builder(words).start();
    var said = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new RunningCollector.Result(process.waitFor(), said);
  }

  /** What it has printed; fails unless it ends with 0. */
  String run(String words) throws IOException, InterruptedException {
    var result = attempt(words);
    assertThat(result.status()).as(result.said()).isZero();
    return result.said();
  }
}
