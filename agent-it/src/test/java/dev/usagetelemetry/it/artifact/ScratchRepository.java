package dev.usagetelemetry.it.artifact;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * A local Maven repository that shares the build's downloads through links, but not the groups that
 * a test installs into.
 */
public final class ScratchRepository {

  /** The first folders of {@code dev.usagetelemetry} and {@code com.example}. */
  private static final Set<String> SPLIT = Set.of("dev", "com");

  private static final Set<String> OWN = Set.of("usagetelemetry", "example");

  private ScratchRepository() {}

  /** Creates it in a new folder. */
  public static Path in(Path folder) throws IOException {
    link(Path.of(System.getProperty("it.maven.repository")), folder);
    return folder;
  }

  private static void link(Path shared, Path own) throws IOException {
    Files.createDirectories(own);
    try (var groups = Files.newDirectoryStream(shared, Files::isDirectory)) {
      for (var group : groups) {
        var name = group.getFileName().toString();
        if (SPLIT.contains(name)) {
          link(group, own.resolve(name));
        } else if (!OWN.contains(name)) {
          Files.createSymbolicLink(own.resolve(name), group);
        }
      }
    }
  }

  /** JUnit would print a warning for each link that it deletes. */
  public static void unlink(Path folder) throws IOException {
    try (var files = Files.walk(folder, 2)) {
      for (var link : files.filter(Files::isSymbolicLink).toList()) {
        Files.delete(link);
      }
    }
  }
}
