package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;

/** The machine around a JVM: users, mounts, limits. */
final class Machine {

  private Machine() {}

  /** A user without a name or a home. */
  static CommandChange asNobody() {
    return asUser(12345);
  }

  /** A user with its own number, so that nobody else uses up its limits. */
  static CommandChange asUser(int user) {
    return (command, folder) -> {
      Folders.makeWritable(folder);
      Folders.makeWritable(java.nio.file.Files.createDirectories(folder.resolve("base")));
      command.under("setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups");
    };
  }

  /**
   * A private view of the file system.
   *
   * @param script sets it up; {@code $F} is the folder of the host
   */
  static CommandChange mounted(String script) {
    return (command, folder) ->
        command.under(
            "unshare",
            "--mount",
            "sh",
            "-ec",
            "F='" + folder + "'; " + script + "; exec \"$@\"",
            "sh");
  }

  /** A shell runs a script first, then becomes the command. */
  static CommandChange shell(String script) {
    return (command, folder) ->
        command.under("sh", "-ec", "F='" + folder + "'; " + script + " exec \"$@\"", "sh");
  }

  /** Sets limits with prlimit. */
  static CommandChange limited(String... limits) {
    return (command, folder) -> command.under("prlimit").under(limits);
  }

  /** Runs one of the machine's programs, which must succeed. */
  static void run(Path folder, String program, String... arguments) throws IOException {
    new JavaCommand(folder).program(Path.of(program), arguments).succeed();
  }
}
