package dev.usagetelemetry.it.cost;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.AgentJar;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * The classes, the metaspace and the resident memory of a JVM at a certain moment.
 *
 * @param classes loaded so far
 * @param metaspaceKb in use
 * @param residentKb as Linux counts it, with garbage that was not collected yet
 */
public record Footprint(long classes, double metaspaceKb, long residentKb) {

  private static final Pattern BOTH_USED = Pattern.compile("Both: +([0-9.]+) KB used");

  /** Long enough for what the agent's thread does right after the start. */
  private static final Duration SETTLED = Duration.ofSeconds(2);

  /** Some servers are still busy ten seconds after their start: RocketMQ registers its broker. */
  private static final Duration YOUNGEST = Duration.ofSeconds(13);

  /** Ignores a few new classes between two readings: jstat's own thread loads some. */
  private static final int FEW = 5;

  /**
   * Measures a running JVM. The metaspace comes from jcmd, since jstat shows it as of the last
   * garbage collection.
   */
  public static Footprint of(JavaProcess process) throws IOException {
    // A busy JVM sometimes gives jcmd an empty answer.
    var metaspace =
        Wait.patiently("the metaspace of a JVM")
            .until(
                () -> process.tool("jcmd", process.pidOfJvm(), "VM.metaspace", "basic", "scale=KB"),
                text -> BOTH_USED.matcher(text).find());
    return new Footprint(classes(process), used(metaspace), KernelAccount.residentKb(process));
  }

  /** Only the classes, which a JDK 8 can tell too. */
  public static long classes(JavaProcess process) throws IOException {
    return (long) column(process.tool("jstat", "-class", process.pidOfJvm()), "Loaded");
  }

  /**
   * Starts a server with an empty agent and then with ours, and adds the difference to the table.
   *
   * @param empty started with an agent that does nothing
   * @param ours the same server, fresh
   * @param nodes how many the tests of this server run together
   */
  public static void measure(RealServer empty, RealServer ours, int nodes) throws IOException {
    Footprint without;
    try (var process = empty.command().agent(emptyAgent(), "").start()) {
      empty.awaitUp(process);
      without = whenIdle(process);
    }
    try (var process = ours.command().agent("").start()) {
      ours.awaitUp(process);
      ServerTable.add(ours, nodes, whenIdle(process).minus(without));
    }
  }

  /** The difference between this JVM and another. */
  public Footprint minus(Footprint other) {
    return new Footprint(
        classes - other.classes, metaspaceKb - other.metaspaceKb, residentKb - other.residentKb);
  }

  /** Waits until the server stops loading classes, which can be after it says that it is up. */
  public static Footprint whenIdle(JavaProcess process) throws IOException {
    var last = new AtomicLong(-1);
    Wait.patiently("the server to stop loading classes")
        .pollDelay(SETTLED)
        .pollInterval(SETTLED)
        .until(() -> {
          var now = classes(process);
          return Math.abs(now - last.getAndSet(now)) <= FEW && isOldEnough(process.jvm());
        });
    return of(process);
  }

  private static boolean isOldEnough(ProcessHandle jvm) {
    var start = jvm.info().startInstant().orElse(Instant.EPOCH);
    return start.plus(YOUNGEST).isBefore(Instant.now());
  }

  /** An agent that does nothing, which shows the cost of attaching any agent. */
  public static Path emptyAgent() throws IOException {
    return AgentJar.of("com.example.program.EmptyAgent", Built.target().resolve("empty-agent"));
  }

  private static double used(String metaspace) {
    var both = BOTH_USED.matcher(metaspace);
    if (!both.find()) {
      throw new AssertionError("no usage in " + metaspace);
    }
    return Double.parseDouble(both.group(1));
  }

  private static double column(String table, String name) {
    var lines = table.strip().split("\n", -1);
    var names = List.of(lines[0].strip().split(" +", -1));
    var values = lines[lines.length - 1].strip().split(" +", -1);
    if (!names.contains(name)) {
      throw new AssertionError(name + " is not in " + table);
    }
    return Double.parseDouble(values[names.indexOf(name)]);
  }
}
