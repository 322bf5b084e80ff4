package dev.usagetelemetry.it.artifact;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Finds the resource files of the tests. */
public final class Resource {

  private Resource() {}

  /** The file of this name, such as {@code /servers/zookeeper/logback.xml}. */
  public static Path file(String name) {
    try {
      return Path.of(Objects.requireNonNull(Resource.class.getResource(name), name).toURI());
    } catch (URISyntaxException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** The lines of a list, without comments. */
  public static List<String> lines(String name) throws IOException {
    try (var lines = Files.lines(file(name), UTF_8)) {
      return lines.filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
    }
  }
}
