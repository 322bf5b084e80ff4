package dev.usagetelemetry.it.process;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the JDKs on this machine, and their versions. */
public final class Jdk {

  private Jdk() {}

  /**
   * The home of an installed JDK with this feature release.
   *
   * @return empty if there is none
   */
  public static Optional<Path> of(int feature) throws IOException {
    var found =
        new JavaCommand(Built.target())
            .program(Built.findJdk(), Integer.toString(feature))
            .run()
            .out()
            .strip();
    return found.isEmpty() ? Optional.empty() : Optional.of(Path.of(found));
  }

  /** The version of the JDK in this folder, such as {@code 17.0.9}. */
  public static String version(Path home) {
    try {
      var release = Files.readString(home.resolve("release"));
      return release.split("JAVA_VERSION=\"", 2)[1].split("\"", 2)[0];
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
