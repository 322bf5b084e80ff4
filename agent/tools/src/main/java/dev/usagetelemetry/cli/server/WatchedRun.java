package dev.usagetelemetry.cli.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * One run of a command for some seconds, watched from outside: its output, how it ended and, if
 * strace is available, the system calls of each thread.
 *
 * @param folder of its output
 * @param runTime time until it was asked to end
 * @param shutdownTime how long it took to end once it was asked to
 * @param exit status, -1 if it had to be killed
 * @param hadAgent whether a JVM was seen with the agent in its options
 */
record WatchedRun(
    Path folder, Duration runTime, Duration shutdownTime, int exit, boolean hadAgent) {

  String out() throws IOException {
    return printed("out.txt");
  }

  String err() throws IOException {
    return printed("err.txt");
  }

  /** A server may print in any encoding, so invalid UTF-8 is not an error. */
  private String printed(String file) throws IOException {
    return new String(Files.readAllBytes(folder.resolve(file)), StandardCharsets.UTF_8);
  }

  SystemCallLog calls() throws IOException {
    return SystemCallLog.read(folder.resolve("calls.txt"));
  }
}
