package dev.usagetelemetry.cli.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The result of one run of the server under {@code verify}.
 *
 * @param folder the folder with the run's output files
 * @param runTime the time until we asked it to stop
 * @param shutdownTime the time that it then took to end
 * @param exit its exit status, or -1 if it had to be killed
 * @param hadAgent whether one of its JVMs had the agent among its options
 */
record WatchedRun(
    Path folder, Duration runTime, Duration shutdownTime, int exit, boolean hadAgent) {

  String out() throws IOException {
    return printed("out.txt");
  }

  String err() throws IOException {
    return printed("err.txt");
  }

  /**
   * Reads an output file. Invalid UTF-8 is replaced and not an error, because a server may print in
   * any encoding.
   */
  private String printed(String file) throws IOException {
    return new String(Files.readAllBytes(folder.resolve(file)), StandardCharsets.UTF_8);
  }

  SystemCallLog calls() throws IOException {
    return SystemCallLog.read(folder.resolve("calls.txt"));
  }
}
