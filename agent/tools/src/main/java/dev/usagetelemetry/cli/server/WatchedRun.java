package dev.usagetelemetry.cli.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * One run of a command for some seconds, watched from outside: its output, how it ended and, if
 * strace is available, the system calls of each thread.
 *
 * @param folder of its output
 * @param runTime time until it was asked to end
 * @param shutdownTime how long it took to end once it was asked to
 * @param exit status, -1 if it had to be killed
 */
record WatchedRun(Path folder, Duration runTime, Duration shutdownTime, int exit) {

  /**
   * Runs it.
   *
   * @param folder for its output; is created
   * @param environment variables to add to those of this process
   * @param calls whether strace watches it
   * @param time how long it runs
   * @param enough whether it may end then; if not, it runs up to three times as long
   */
  static WatchedRun of(
      List<String> command,
      Path folder,
      Map<String, String> environment,
      boolean calls,
      Duration time,
      BooleanSupplier enough)
      throws IOException, InterruptedException {
    Files.createDirectories(folder);
    var line = new ArrayList<String>();
    if (calls) {
      line.addAll(SystemCallLog.command(folder.resolve("calls.txt")));
    }
    line.addAll(command);
    var builder =
        new ProcessBuilder(line)
            .redirectOutput(folder.resolve("out.txt").toFile())
            .redirectError(folder.resolve("err.txt").toFile());
    builder.environment().putAll(environment);
    var process = StartedCommand.of(builder);
    var begin = System.nanoTime();
    process.letRunUntil(() -> false, time);
    process.letRunUntil(enough, time.multipliedBy(2));
    var lasted = Duration.ofNanos(System.nanoTime() - begin);
    var ended = calls ? process.endDescendants() : process.end();
    return new WatchedRun(folder, lasted, ended.took(), ended.exit());
  }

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
