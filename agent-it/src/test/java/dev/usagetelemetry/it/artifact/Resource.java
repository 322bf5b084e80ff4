package dev.usagetelemetry.it.artifact;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;

/** Finds the resource files of the tests. */
public final class Resource {

  private Resource() {}

  /** The file of this name, such as {@code /logging/log4j2.properties}. */
  public static Path file(String name) {
    try {
      return Path.of(Objects.requireNonNull(Resource.class.getResource(name), name).toURI());
    } catch (URISyntaxException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
