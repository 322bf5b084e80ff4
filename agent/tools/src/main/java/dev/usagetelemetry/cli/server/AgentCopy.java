package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usagetelemetry.settings.TrialMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarFile;

/** What the jar in a {@code -javaagent} option is. */
enum AgentCopy {
  /** Another agent. */
  NONE,
  /** This agent, perhaps branded, in a release that takes the mark for an opt-out. */
  KNOWS_THE_MARK,
  /** This agent in an earlier release. */
  IGNORES_THE_MARK,
  UNREADABLE;

  /** An entry that the jar of each release has. */
  static final String PREMAIN = "dev/usagetelemetry/entry/Premain.class";

  /** Looks at the code, since builds with and without the mark have had the same version. */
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
