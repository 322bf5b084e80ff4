package dev.usagetelemetry.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The network calls of a process, as the kernel saw them: the output of {@code strace -f -e
 * trace=network}. The process itself cannot report them.
 */
public final class SystemCalls {

  /** {@code [pid 12] connect(5, {sa_family=AF_INET, sin_port=htons(80), ...}, 16) = 0} */
  private static final Pattern CONNECT =
      Pattern.compile(
          "(?:connect|sendto|sendmsg|sendmmsg)\\(\\d+,.*sa_family=(AF_INET6?|AF_UNIX).*");

  private static final Pattern PORT = Pattern.compile("sin6?_port=htons\\((\\d+)\\)");

  private final Path trace;

  private SystemCalls(Path trace) {
    this.trace = trace;
  }

  public static void assertStraceIsAvailable() {
    assertThat(Path.of("/usr/bin/strace")).as("this promise needs strace").isExecutable();
  }

  /** Traces a command and all its threads. */
  public static SystemCalls traceCommand(JavaCommand command, Path directory) {
    assertStraceIsAvailable();
    var trace = directory.resolve("strace.txt");
    command.under(
        "strace", "-f", "--seccomp-bpf", "-qq", "-e", "trace=network", "-o", trace.toString());
    return new SystemCalls(trace);
  }

  /** Ports that the process connected or sent to, including port 53 of a name server. */
  public List<Integer> portsContacted() throws IOException {
    var ports = new ArrayList<Integer>();
    for (var line : Files.readAllLines(trace)) {
      if (CONNECT.matcher(line).find()) {
        var port = PORT.matcher(line);
        if (port.find()) {
          ports.add(Integer.parseInt(port.group(1)));
        }
      }
    }
    return ports;
  }

  /**
   * Counts calls to the name service cache daemon, the other way to look up a name. The JVM itself
   * makes them when it starts, for the name of the user.
   */
  public long nameServiceCalls() throws IOException {
    try (var lines = Files.lines(trace)) {
      return lines
          .filter(line -> line.contains("nscd") || line.contains("systemd/resolve"))
          .count();
    }
  }
}
