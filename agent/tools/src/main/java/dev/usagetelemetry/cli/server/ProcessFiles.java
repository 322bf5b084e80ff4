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
 * Reads a process's files in Linux's {@code /proc}; see proc(5). A file counts as absent on other
 * systems, if the process has ended, or if this user may not read it.
 */
record ProcessFiles(long pid) {

  /**
   * Guards the reads of {@code /proc}, because under Wine a Windows program sees a {@code /proc}
   * whose process ids are not its own.
   */
  private static final boolean IS_LINUX = "Linux".equals(System.getProperty("os.name"));

  private static final String ROOT = "0";
  private static final int SIGQUIT = 3;

  /** From this release on, the JDK sends SIGQUIT only to a process that handles it. */
  private static final int FIRST_JDK_THAT_CHECKS_THE_HANDLER = 25;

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

  /**
   * Returns the environment variables that the process had at its start. Only its own user and root
   * can read them.
   */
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

  /**
   * Returns the process's command line and environment, as a fingerprint to detect an {@code exec}.
   * It is empty during that call, after the process has ended, and outside Linux.
   */
  String program() {
    var commandLine = text("cmdline").orElse("");
    return commandLine.isEmpty() ? "" : commandLine + text("environ").orElse("");
  }

  /** Returns the user id with which the process accesses files. */
  Optional<String> user() {
    return status("Uid").map(ids -> ids.substring(ids.lastIndexOf('\t') + 1));
  }

  boolean isOfRoot() {
    return user().equals(Optional.of(ROOT));
  }

  /**
   * Returns the number of nested PID namespaces that the process is in, or 1 if unknown. Each
   * container adds one.
   */
  int depth() {
    return status("NSpid").map(ids -> ids.split("\t", -1).length).orElse(1);
  }

  /**
   * Returns whether the process has ended but was not reaped. Java takes such a zombie for alive,
   * and it stays for ever in a container without an init process.
   */
  boolean isZombie() {
    return status("State").orElse("").startsWith("Z") && status("Threads").orElse("1").equals("1");
  }

  /** Returns whether this id is that of a thread, as {@code top -H} and {@code htop} show them. */
  boolean isThread() {
    return status("Tgid").filter(process -> Long.parseLong(process) != pid).isPresent();
  }

  /**
   * Returns whether attaching to this HotSpot JVM would kill it. Unless the JDK finds an attach
   * socket, it sends SIGQUIT, which a JVM does not handle early in its start or with {@code -Xrs}.
   */
  boolean wouldEndIfAttachedTo() {
    return status("SigCgt")
            .map(caught -> (Long.parseUnsignedLong(caught, 16) & (1L << (SIGQUIT - 1))) == 0)
            .orElse(false)
        && !hasAttachSocket();
  }

  /**
   * Returns whether the socket is where this JDK's {@code sun.tools.attach.VirtualMachineImpl}
   * looks for it: in the process's own {@code /tmp}, named after its id in the innermost PID
   * namespace.
   */
  private boolean hasAttachSocket() {
    var ids = status("NSpid").orElse(Long.toString(pid));
    var innermost = Long.parseLong(ids.substring(ids.lastIndexOf('\t') + 1));
    var inItsTmp = path("root/tmp/.java_pid" + innermost);
    var inOurTmp = Path.of("/tmp").resolve(inItsTmp.getFileName());
    if (Runtime.version().feature() >= FIRST_JDK_THAT_CHECKS_THE_HANDLER) {
      return Files.exists(inItsTmp) || Files.exists(inOurTmp);
    }
    // Within one PID namespace, some JDKs look in our /tmp instead, even if the process has a
    // private one. The socket must then be in both, as far as this user can see.
    return innermost != pid
        ? Files.exists(inItsTmp)
        : Files.exists(inOurTmp) && !Files.notExists(inItsTmp);
  }

  private Optional<String> status(String name) {
    try {
      return IS_LINUX ? Optional.of(SystemFile.value(pid + "/status", name)) : Optional.empty();
    } catch (IOException notShown) {
      return Optional.empty();
    }
  }
}
