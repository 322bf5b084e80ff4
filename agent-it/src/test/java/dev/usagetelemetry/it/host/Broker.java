package dev.usagetelemetry.it.host;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A vendor's small broker with a switch of its own. It takes commands on standard input. */
public final class Broker {

  private static final String PROGRAM =
      """
      package broker;

      import java.util.Scanner;
      import java.util.stream.Stream;

      class Server {
        enum Protocol { OLD, NEW, SECRET }

        volatile String statistics;

        void start() {}

        void deliver(Protocol protocol) {}

        Boolean sendsStatistics() throws Exception {
          return switch (statistics) {
            case "unknown" -> null;
            case "failing" -> throw new IllegalStateException("SECRET");
            case "late" -> {
              System.out.println("the switch hangs");
              while (statistics.equals("late")) Thread.sleep(50);
              yield sendsStatistics();
            }
            case "late no" -> {
              System.out.println("the switch hangs");
              while (statistics.equals("late no")) Thread.yield();
              yield false;
            }
            default -> Boolean.valueOf(statistics);
          };
        }

        long projectCount() throws Exception {
          Thread.sleep(3000);
          return 12;
        }

        /** Four threads, for some seconds, so that messages are made meanwhile. */
        void deliverMillion() throws Exception {
          var threads = Stream.generate(() -> new Thread(this::deliverQuarter)).limit(4).toList();
          threads.forEach(Thread::start);
          for (var thread : threads) thread.join();
        }

        void deliverQuarter() {
          for (var i = 0; i < 250_000; i++) {
            deliver(Protocol.values()[Math.min(i % 4, 2)]);
            if (i % 100 == 0) java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
          }
        }

        public static void main(String[] args) throws Exception {
          var server = new Server();
          server.statistics = args[0];
          if (Boolean.getBoolean("slowCryptography")) java.security.Security.insertProviderAt(new SlowProvider(), 1);
          server.start();
          System.out.println("started");
          for (var in = new Scanner(System.in); in.hasNextLine(); ) {
            var line = in.nextLine();
            if (line.equals("million")) server.deliverMillion();
            else server.statistics = line;
            System.out.println("done: " + line);
          }
        }
      }

      class SlowProvider extends java.security.Provider {
        boolean isLoaded;

        SlowProvider() {
          super("Slow", "1", "");
        }

        public synchronized Service getService(String type, String algorithm) {
          if (type.equals("Mac") && !isLoaded) {
            java.util.concurrent.locks.LockSupport.parkNanos(4_000_000_000L);
            isLoaded = true;
          }
          return null;
        }
      }

      class Bridge {
        void forward() {}
      }
      """;

  private static final String PROFILE =
      """
      {
        "id": "broker",
        "product": "Broker",
        "optOut": { "if": "not server.sendsStatistics()", "setting": "statistics in broker.conf" },
        "capture": {
          "server": { "on": "exit of broker.Server.start()", "means": "started" },
          "deliveries": { "on": "entry of broker.Server.deliver(..)", "keep": "count" },
          "protocols": { "on": "exit of broker.Server.deliver(..)", "take": "argument 1", "keep": "count" },
          "forwards": { "on": "entry of broker.Bridge.forward()", "keep": "count" },
          "renamed": { "on": "entry of broker.Bridge.relay()", "keep": "count" },
          "removed": { "on": "entry of broker.Gateway.pass()", "keep": "count" }
        },
        %s
      }
      """;

  /** All its counters. */
  public static final String USES =
      """
      "message": {
        "deliveries": { "count": "deliveries" },
        "protocols": { "tally": "protocols", "of": { "OLD": "Old", "NEW": "New" }, "else": "Other" },
        "forwards": { "count": "forwards" },
        "renamed": { "count": "renamed" },
        "removed": { "count": "removed" }
      }
      """;

  private Broker() {}

  /** Starts a {@link #command} with these arguments; returns when the broker is up. */
  public static JavaProcess start(
      Path directory, String message, String statistics, String settings) throws IOException {
    return start(command(directory, message, statistics, settings));
  }

  /** Starts a {@link #command}; returns when the broker is up. */
  public static JavaProcess start(JavaCommand command) throws IOException {
    var process = command.start();
    process.awaitOnConsole("started");
    return process;
  }

  /**
   * Returns the command that runs the broker with the agent. The JVM option {@code
   * -DslowCryptography=true} delays the first use of a MAC.
   *
   * @param message the part of its profile that says what to report
   * @param statistics its switch: true, false, unknown, failing or late
   */
  public static JavaCommand command(
      Path directory, String message, String statistics, String settings) throws IOException {
    var folder = Files.createDirectories(directory.resolve("broker"));
    var source = Files.writeString(folder.resolve("Server.java"), PROGRAM);
    var profile = Files.writeString(directory.resolve("broker.json"), PROFILE.formatted(message));
    return new JavaCommand(directory)
        .program(Built.jdk().resolve("bin/java"), source.toString(), statistics)
        .agent("profiles=" + profile + "," + settings);
  }
}
