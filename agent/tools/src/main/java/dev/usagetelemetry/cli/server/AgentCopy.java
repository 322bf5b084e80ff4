package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usagetelemetry.settings.PreviewMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarFile;

/**
 * Classifies an agent jar by whether it obeys the opt-out that {@code preview} and {@code verify}
 * set in Linux's {@code coredump_filter}.
 */
enum AgentCopy {
  /** The jar is not this agent. */
  NONE,
  /**
   * The jar is a release of this agent that obeys an opt-out in Linux's {@code coredump_filter}.
   */
  KNOWS_THE_MARK,
  /**
   * The jar is an early release of this agent that ignores an opt-out in Linux's {@code
   * coredump_filter}, and so might send.
   */
  IGNORES_THE_MARK,
  UNREADABLE;

  /** A jar entry that every release of this agent has. */
  private static final String PREMAIN = "dev/usagetelemetry/entry/Premain.class";

  boolean isThisAgent() {
    return this == KNOWS_THE_MARK || this == IGNORES_THE_MARK;
  }

  /**
   * Returns whether a jar is this agent and obeys an opt-out in Linux's {@code coredump_filter}. It
   * searches the code for that name, since builds with and without the feature have had the same
   * version.
   */
  static AgentCopy in(Path file) {
    if (!Files.isRegularFile(file)) {
      return UNREADABLE;
    }
    try (var jar = new JarFile(file.toFile(), false)) {
      if (jar.getEntry(PREMAIN) == null) {
        return NONE;
      }
      for (var entry : Collections.list(jar.entries())) {
        if (entry.getName().matches("agent/.*(start|settings)\\.pack")) {
          try (var in = jar.getInputStream(entry)) {
            if (new String(in.readAllBytes(), ISO_8859_1).contains(PreviewMark.OWN_FILTER)) {
              return KNOWS_THE_MARK;
            }
          }
        }
      }
      return IGNORES_THE_MARK;
    } catch (IOException noJar) {
      return UNREADABLE;
    }
  }
}
