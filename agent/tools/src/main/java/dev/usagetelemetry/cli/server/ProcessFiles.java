package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.file.SystemFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What Linux shows about a process in {@code /proc}. An answer is empty on other systems, if the
 * process is gone, or if this user may not see it. See proc(5).
 */
record ProcessFiles(long pid) {

  /** Asked first, since Wine shows a program for Windows the {@code /proc} of other processes. */
  private static final boolean IS_LINUX = "Linux".equals(System.getProperty("os.name"));

  private static final String ROOT = "0";
  private static final int SIGQUIT = 3;

  static ProcessFiles of(ProcessHandle process) {
    return new ProcessFiles(process.pid());
  }

  static ProcessFiles own() {
    return of(ProcessHandle.current());
  }

  Path path(String name) {
    return Path.of("/proc", Long.toString(pid), name);
  }

  Optional<String> text(String name) {
    try {
      return IS_LINUX
          ? Optional.of(new String(Files.readAllBytes(path(name)), namesCharset()))
          : Optional.empty();
    } catch (IOException notShown) {
      return Optional.empty();
    }
  }

  private static Charset namesCharset() {
    return Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
  }

  List<String> commandLine() {
    return text("cmdline").map(ProcessFiles::entries).orElse(List.of());
  }

  /** As they were at its start. Only its own user and root can see them. */
  Optional<Map<String, String>> variables() {
    return text("environ").map(ProcessFiles::variablesIn);
  }

  private static Map<String, String> variablesIn(String text) {
    var variables = new HashMap<String, String>();
    for (var entry : entries(text)) {
      var parts = entry.split("=", 2);
      variables.putIfAbsent(parts[0], parts.length > 1 ? parts[1] : "");
    }
    return variables;
  }

  private static List<String> entries(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split("\0", -1));
  }

  /** A text that changes when it executes another program; empty at that moment, and at its end. */
  String program() {
    var commandLine = text("cmdline").orElse("");
    return commandLine.isEmpty() ? "" : commandLine + text("environ").orElse("");
  }

  /** The id of the user as whom it opens files. */
  Optional<String> user() {
    return status("Uid").map(ids -> ids.substring(ids.lastIndexOf('\t') + 1));
  }

  boolean isOfRoot() {
    return user().equals(Optional.of(ROOT));
  }

  /** In how many nested namespaces of process ids it is: in one more for each container. */
  int depth() {
    return status("NSpid").map(ids -> ids.split("\t", -1).length).orElse(1);
  }

  /** Zombies look alive, and stay in a container whose first process is not an init. */
  boolean isZombie() {
    return status("State").orElse("").startsWith("Z") && status("Threads").orElse("1").equals("1");
  }

  /** Attaching sends SIGQUIT, which ends a JVM that has not installed its handler yet. */
  boolean wouldEndIfAttachedTo() {
    return status("SigCgt")
        .map(caught -> (Long.parseUnsignedLong(caught, 16) & (1L << (SIGQUIT - 1))) == 0)
        .orElse(false);
  }

  private Optional<String> status(String name) {
    try {
      return IS_LINUX ? Optional.of(SystemFile.value(pid + "/status", name)) : Optional.empty();
    } catch (IOException notShown) {
      return Optional.empty();
    }
  }
}
