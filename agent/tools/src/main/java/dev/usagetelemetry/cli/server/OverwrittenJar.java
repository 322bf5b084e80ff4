package dev.usagetelemetry.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.jar.JarFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Detects that somebody has overwritten the agent's jar while a JVM used it, such as with {@code
 * cp}. The agent in it can then load no further class, and cannot say so itself.
 */
final class OverwrittenJar {

  /** Linux tells the start of a process to a second. */
  private static final Duration UNSURE = Duration.ofSeconds(2);

  private OverwrittenJar() {}

  /** Works only on Linux, which lists the open files of a process. */
  static boolean isIn(String pid) {
    var started = ProcessHandle.of(Long.parseLong(pid)).flatMap(jvm -> jvm.info().startInstant());
    if (started.isEmpty()) {
      return false;
    }
    try (var open = Files.newDirectoryStream(Path.of("/proc", pid, "fd"))) {
      for (var file : open) {
        // A jar that was replaced and not overwritten is marked as deleted.
        if (Files.readSymbolicLink(file).toString().endsWith(".jar")
            && Files.getLastModifiedTime(file).toInstant().isAfter(started.get().plus(UNSURE))
            && isAgent(file)) {
          return true;
        }
      }
    } catch (IOException notLinux) {
      // Then nobody knows.
    }
    return false;
  }

  private static boolean isAgent(Path file) {
    try (var jar = new JarFile(file.toFile(), false)) {
      return jar.getEntry(AgentCopy.PREMAIN) != null;
    } catch (IOException noJarAnyMore) {
      return false;
    }
  }

  static JsonNode answer() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("state", "off")
        .put("why", "its jar was overwritten while this JVM used it. Restart the server.");
  }
}
