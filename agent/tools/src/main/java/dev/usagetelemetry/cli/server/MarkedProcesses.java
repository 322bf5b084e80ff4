package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Finds the processes of our commands by a variable that they inherit. A script such as Tomcat's
 * {@code startup.sh} leaves its server in the background, where it is nobody's descendant. Only
 * Linux shows the variables of other processes.
 */
final class MarkedProcesses {

  private static final String VARIABLE = "STARTED_COMMAND_MARK";

  /** The same for all commands, since {@code verify} compares what they print. */
  private static final String MARK = UUID.randomUUID().toString();

  private static final Duration TO_EXECUTE = Duration.ofMillis(50);

  private MarkedProcesses() {}

  /** Marks a command, and all that it will start. */
  static void mark(Map<String, String> environment) {
    environment.put(VARIABLE, MARK);
  }

  /** Those that are running now. */
  static Stream<ProcessHandle> running() {
    return ProcessHandle.allProcesses().filter(MarkedProcesses::isMarked);
  }

  private static boolean isMarked(ProcessHandle process) {
    var file = Path.of("/proc", Long.toString(process.pid()), "environ");
    try {
      var variables = Files.readString(file, ISO_8859_1);
      // A process has no variables at the moment when it executes a new program.
      if (variables.isEmpty() && process.info().command().isPresent()) {
        LockSupport.parkNanos(TO_EXECUTE.toNanos());
        variables = Files.readString(file, ISO_8859_1);
      }
      return variables.contains(VARIABLE + "=" + MARK);
    } catch (IOException goneOrNotOurs) {
      return false;
    }
  }
}
