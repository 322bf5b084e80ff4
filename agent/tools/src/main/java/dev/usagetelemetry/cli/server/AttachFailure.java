package dev.usagetelemetry.cli.server;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Explains why a command cannot attach to a process. */
final class AttachFailure {

  private static final String SWITCH = "-XX:+DisableAttachMechanism";

  private static final Pattern LAUNCHER = Pattern.compile("(?i).*[/\\\\](javaw?|jsvc)(\\.exe)?");

  static final String WITH_ONLY_A_JRE =
      "If the server's container has only a JRE, use a JDK outside it, with the process id of the"
          + " host, and with a copy of the jar at the same path as in the container";

  private AttachFailure() {}

  /**
   * Returns why we must not attach to this process, or an empty string if we may. Attaching sends
   * SIGQUIT, which kills most other programs, and makes a JVM with attaching disabled print a
   * thread dump.
   */
  static String reasonBeforeAttaching(String pid) {
    if (!isThere(pid)) {
      return "no such process";
    }
    var files = new ProcessFiles(Long.parseLong(pid));
    if (files.isThread()) {
      return "it is a thread; \"jcmd -l\" lists the JVMs";
    } else if (isOfAnotherUser(files)) {
      return "it runs as another user; run this command as that user or as root";
    } else if (files.program().contains(SWITCH)) {
      return "attaching is disabled by " + SWITCH;
    }
    var ownVm = System.getProperty("java.vm.name", "");
    var reason =
        files
            .text("maps")
            .filter(maps -> maps.contains("/"))
            .map(maps -> reasonInLibraries(maps, ownVm))
            .orElseGet(
                () -> isKnownAsJvm(pid) ? "" : "it is not known to be a JVM that allows attaching");
    return reason.isEmpty() && !isOpenJ9(ownVm) && files.wouldEndIfAttachedTo()
        ? "attaching would kill it, since it does not handle SIGQUIT and no attach socket is found."
            + " It is still starting, or it runs with -Xrs and its /tmp is read-only, private or"
            + " was cleaned"
        : reason;
  }

  private static boolean isOpenJ9(String vmName) {
    return vmName.contains("J9");
  }

  /**
   * Returns why we must not attach to a process with these libraries, or an empty string. OpenJ9
   * and HotSpot have different protocols, and HotSpot's signal makes OpenJ9 write a dump.
   *
   * @param maps the text of {@code /proc/PID/maps}
   * @param ownVm the name of the JVM that runs this command
   */
  static String reasonInLibraries(String maps, String ownVm) {
    var isOpenJ9 = maps.contains("/libj9vm");
    if (!isOpenJ9 && !maps.contains("libjvm.so")) {
      return "it is not a JVM";
    }
    var kind = isOpenJ9 ? "OpenJ9" : "HotSpot";
    return isOpenJ9 == isOpenJ9(ownVm)
        ? ""
        : "it runs on " + kind + "; run this command with a JDK that has " + kind + " too";
  }

  /**
   * Returns whether a process seems to be a JVM, going by its program's name, for systems without
   * {@code /proc}. The JDK's list of JVMs may have stale ids, so it counts only on Windows, where
   * attaching sends no signal.
   */
  private static boolean isKnownAsJvm(String pid) {
    var program = ProcessHandle.of(Long.parseLong(pid)).flatMap(each -> each.info().command());
    return program.filter(LAUNCHER.asMatchPredicate()).isPresent()
        || (File.separatorChar == '\\' && RemoteJvm.isListed(pid));
  }

  static String reasonAfterAttaching(String pid, Path jar) {
    var root = Path.of("/proc", pid, "root");
    var reason =
        Files.isDirectory(root) && !Files.exists(Path.of(root.toString(), jar.toString()))
            ? "it cannot see " + jar + "; run this command inside its container. " + WITH_ONLY_A_JRE
            : "it must be a JVM that allows attaching, and its user must be able to read " + jar;
    return reason
        + ". Other possible causes are a read-only /tmp and -XX:-EnableDynamicAgentLoading";
  }

  private static boolean isThere(String pid) {
    try {
      return ProcessHandle.of(Long.parseLong(pid)).isPresent();
    } catch (NumberFormatException noProcess) {
      return false;
    }
  }

  private static boolean isOfAnotherUser(ProcessFiles files) {
    try {
      var ours = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
      return !ours.equals(0) && !ours.equals(Files.getAttribute(files.path(""), "unix:uid"));
    } catch (IOException | UnsupportedOperationException notLinux) {
      return false;
    }
  }
}
