package dev.usagetelemetry.it.artifact;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.usagetelemetry.it.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import org.junit.jupiter.api.condition.OS;

/**
 * Caches folders that take Maven a while to fill, below target until the next clean. Uses the Maven
 * that runs the build, with its mirrors and caches.
 */
final class MavenCache {

  private static final Duration TO_DOWNLOAD = Duration.ofMinutes(8);

  private static final String MVN = OS.WINDOWS.isCurrentOs() ? "mvn.cmd" : "mvn";

  private MavenCache() {}

  /** Fills an empty folder. */
  interface Filling {
    void into(Path folder) throws IOException;
  }

  /**
   * Returns a folder, and fills it if necessary. Only one caller at a time can do so, even among
   * JVMs that run tests in parallel.
   *
   * @param name unique for the content
   * @param made describes the content, so that a change fills the folder again
   */
  static synchronized Path folder(String name, String made, Filling filling) throws IOException {
    var folder = Files.createDirectories(Built.target().resolve("servers").resolve(name));
    var complete = folder.resolve("complete");
    try (var file = FileChannel.open(folder.resolve("lock"), CREATE, WRITE);
        var lock = file.lock()) {
      if (lock.isValid() && !(Files.exists(complete) && Files.readString(complete).equals(made))) {
        empty(folder);
        filling.into(folder);
        Files.writeString(complete, made);
      }
    }
    return folder;
  }

  private static void empty(Path folder) throws IOException {
    try (var before = Files.walk(folder)) {
      before
          .filter(each -> !each.equals(folder) && !each.equals(folder.resolve("lock")))
          .sorted(Comparator.reverseOrder())
          .map(Path::toFile)
          .forEach(File::delete);
    }
  }

  /** Runs Maven in a folder that has a pom.xml. */
  static void maven(Path folder, String... arguments) throws IOException {
    var command =
        new JavaCommand(folder)
            .program(Path.of(System.getProperty("it.maven.home"), "bin", MVN), arguments)
            .argument("--batch-mode", "--quiet")
            .argument("-Dmaven.repo.local=" + System.getProperty("it.maven.repository"));
    command.withQuickJvms().downloading().waitingUpTo(TO_DOWNLOAD).succeed();
  }
}
