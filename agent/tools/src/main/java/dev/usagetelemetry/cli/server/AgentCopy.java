package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usagetelemetry.settings.TrialMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarFile;

/**
 * Classifies the jar of a {@code -javaagent} option in a server that {@code preview} or {@code
 * verify} has started. These commands mark their processes in {@code coredump_filter}, and only
 * newer releases of this agent take that mark as an opt-out.
 */
enum AgentCopy {
  /** The jar is not this agent. */
  NONE,
  /**
   * The jar is this agent, perhaps branded, in a release that takes the process mark of {@code
   * preview} as an opt-out.
   */
  KNOWS_THE_MARK,
  /**
   * The jar is an early release of this agent, which does not know the process mark and so might
   * send.
   */
  IGNORES_THE_MARK,
  UNREADABLE;

  /** A jar entry that every release of this agent has. */
  static final String PREMAIN = "dev/usagetelemetry/entry/Premain.class";

  /**
   * Classifies a jar by searching its code for the mark's file name. The version number does not
   * help, because builds with and without the mark have had the same version.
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
            if (new String(in.readAllBytes(), ISO_8859_1).contains(TrialMark.OWN_FILTER)) {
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
