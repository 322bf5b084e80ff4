package dev.usagetelemetry.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

public final class OwnJar {

  private OwnJar() {}

  /**
   * Returns the path of the agent's jar.
   *
   * @throws IOException if these classes were not loaded from a jar
   */
  public static Path path() throws IOException {
    var origin = OwnJar.class.getProtectionDomain().getCodeSource();
    if (origin == null || !origin.getLocation().getPath().endsWith(".jar")) {
      throw new IOException("not loaded from a jar");
    }
    return Path.of(URI.create(origin.getLocation().toString()));
  }

  /**
   * Returns the absolute path of the agent's jar, for use in {@code -javaagent}.
   *
   * @throws Command.Failed if the path contains {@code =}, because a JVM reads everything after
   *     that character as the agent's arguments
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

  public static String option() throws IOException {
    return "-javaagent:" + loadable();
  }

  /**
   * Quotes a JVM option for {@code JAVA_TOOL_OPTIONS}. In that variable, white space separates
   * options unless it is quoted, and a quote can be escaped only by quotes of the other kind.
   */
  public static String inVariable(String option) {
    if (option.chars().noneMatch(c -> Character.isWhitespace(c) || c == '"' || c == '\'')) {
      return option;
    }
    return Arrays.stream(option.split("(?<=\")|(?=\")", -1))
        .map(part -> part.equals("\"") ? "'\"'" : "\"" + part + "\"")
        .collect(Collectors.joining());
  }

  /** Returns the text of a resource in this jar, or null if it does not exist. */
  public static @Nullable String text(String name) {
    try (var in = OwnJar.class.getResourceAsStream(name)) {
      return in == null ? null : new String(in.readAllBytes(), UTF_8);
    } catch (IOException damaged) {
      throw new Command.Failed(name + " in the jar cannot be read", damaged);
    }
  }
}
