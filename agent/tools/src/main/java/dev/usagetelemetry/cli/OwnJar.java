package dev.usagetelemetry.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the jar that this command line runs from. */
public final class OwnJar {

  private OwnJar() {}

  /**
   * Its path.
   *
   * @throws IOException if the classes did not come from a jar
   */
  public static Path path() throws IOException {
    var origin = OwnJar.class.getProtectionDomain().getCodeSource();
    if (origin == null || !origin.getLocation().getPath().endsWith(".jar")) {
      throw new IOException("not loaded from a jar");
    }
    return Path.of(URI.create(origin.getLocation().toString()));
  }

  /**
   * The same for a JVM that loads the agent.
   *
   * @throws Command.Failed if no JVM can: it takes what follows {@code =} for settings
   */
  public static Path loadable() throws IOException {
    var path = path().toAbsolutePath();
    if (path.toString().contains("=")) {
      throw new Command.Failed(
          "a JVM cannot load an agent from a path with \"=\"; move the jar to another folder: "
              + path);
    }
    return path;
  }

  /** The JVM option that attaches the agent. */
  public static String option() throws IOException {
    return "-javaagent:" + loadable();
  }

  /**
   * An option as {@code JAVA_TOOL_OPTIONS} needs it. There, blanks separate options except within
   * quotes, and nothing escapes a quote but quotes of the other kind.
   */
  public static String inVariable(String option) {
    if (option.chars().noneMatch(c -> Character.isWhitespace(c) || c == '"' || c == '\'')) {
      return option;
    }
    return Arrays.stream(option.split("(?<=\")|(?=\")", -1))
        .map(part -> part.equals("\"") ? "'\"'" : "\"" + part + "\"")
        .collect(Collectors.joining());
  }

  /** A file in this jar, such as a profile; null if the jar does not have it. */
  public static @Nullable String text(String name) {
    try (var in = OwnJar.class.getResourceAsStream(name)) {
      return in == null ? null : new String(in.readAllBytes(), UTF_8);
    } catch (IOException damaged) {
      throw new Command.Failed(name + " in the jar cannot be read", damaged);
    }
  }
}
