package dev.usagetelemetry.it.process;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the JDKs on this machine, and their versions. */
public final class Jdk {

  private static final Map<Integer, Optional<Path>> INSTALLED = new ConcurrentHashMap<>();

  private Jdk() {}

  /**
   * The home of an installed JDK with this feature release.
   *
   * @return empty if there is none
   */
  public static Optional<Path> of(int feature) {
    return INSTALLED.computeIfAbsent(feature, Jdk::find);
  }

  /** The home of an installed JDK with this feature release. Fails the test if there is none. */
  public static Path required(int feature) {
    return of(feature)
        .orElseThrow(() -> new AssertionError("JDK " + feature + " is not installed"));
  }

  /** Does not use {@link JavaCommand}, which itself asks for a JDK. */
  private static Optional<Path> find(int feature) {
    var script = new ProcessBuilder(Built.findJdk().toString(), Integer.toString(feature));
    try (var out = script.start().inputReader()) {
      return out.lines().findFirst().map(Path::of);
    } catch (IOException unstarted) {
      throw new UncheckedIOException(unstarted);
    }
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
