package dev.usagetelemetry.cli.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The result of one run of the server under {@code verify}.
 *
 * @param folder the folder with the run's output files
 * @param runTime the time until we asked it to stop
 * @param endedEarly whether it had ended by itself before that
 * @param shutdownTime the time that it then took to end
 * @param exit its exit status, or -1 if it had to be killed
 * @param hadAgent whether one of its JVMs had the agent among its options
 */
record WatchedRun(
    Path folder,
    Printed out,
    Printed err,
    Duration runTime,
    boolean endedEarly,
    Duration shutdownTime,
    int exit,
    boolean hadAgent) {

  SystemCallLog calls() throws IOException {
    return SystemCallLog.read(folder.resolve("calls.txt"));
  }
}
