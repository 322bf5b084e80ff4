package dev.usagetelemetry.cli.message;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Assigns a ledger's messages to the fewest servers that their times and uptimes require, so that a
 * collector does not count each day of one server as another installation.
 *
 * <p>A message's time minus its uptime is the start of its server, so messages with about the same
 * start form a run. Runs that overlap are of different servers, and any other run counts as a
 * restart. This is interval partitioning, for which the greedy algorithm is optimal.
 */
final class Backlog {

  private static final double HOUR = 3600;

  /** Allows for a ledger's whole seconds, and for the time in which a message is logged. */
  private static final double MIN_TOLERANCE = 5;

  private static final Pattern TIME_SPAN =
      Pattern.compile("(?:(\\d{1,9})\\.)?(\\d\\d):(\\d\\d):(\\d\\d(?:\\.\\d{1,7})?)");

  /** Marks a pseudonym that changes at each start. */
  private static final String OF_PROCESS = "-8efe-befe-";

  /**
   * A message with its time and uptime in seconds. A missing uptime is 0.
   *
   * @param sign what all messages of its run share: a node id or, without an uptime, the version.
   *     It is empty if only the start shows the run.
   */
  private record Point(LedgerMessage kept, double time, double uptime, String sign) {
    double start() {
      return time - uptime;
    }

    /** Returns whether one run of a server can have written this message after the other. */
    boolean continues(Point earlier) {
      var isRounded = uptime % HOUR == 0 && earlier.uptime % HOUR == 0;
      // A clock may be corrected, or a machine paused, by up to an hour a day.
      var tolerance = isRounded ? HOUR : MIN_TOLERANCE + (time - earlier.time) / 24;
      // Servers that start together report together, with uptimes that differ a little.
      var minInterval = Math.min(30, Math.max(0.5, earlier.uptime / 120));
      return (sign.isEmpty() || earlier.sign.isEmpty())
          && time > earlier.time
          && uptime - earlier.uptime >= minInterval
          && Math.abs(start() - earlier.start()) < tolerance;
    }
  }

  /** The messages of one server, in order. */
  private static final class Chain {
    final List<Point> points = new ArrayList<>(1);

    Point first() {
      return points.get(0);
    }

    Point last() {
      return points.get(points.size() - 1);
    }
  }

  private Backlog() {}

  /**
   * Returns the messages of each server, in the order of the servers' first messages. A node with a
   * lasting id is a server of its own.
   */
  static List<List<LedgerMessage>> byServer(List<LedgerMessage> messages) {
    var byProfile = new HashMap<String, List<Point>>();
    var serverOf = new HashMap<LedgerMessage, String>();
    for (var kept : messages) {
      var id = nodeId(kept);
      if (id.isEmpty() || id.contains(OF_PROCESS)) {
        byProfile.computeIfAbsent(kept.profile(), first -> new ArrayList<>()).add(point(kept));
      }
    }
    for (var points : byProfile.values()) {
      for (var server : servers(runs(points))) {
        server.points.forEach(each -> serverOf.put(each.kept, server.first().kept.id()));
      }
    }
    var servers = new LinkedHashMap<String, List<LedgerMessage>>();
    for (var kept : messages) {
      var server = serverOf.containsKey(kept) ? serverOf.get(kept) : kept.profile() + nodeId(kept);
      servers.computeIfAbsent(server, first -> new ArrayList<>()).add(kept);
    }
    return List.copyOf(servers.values());
  }

  /**
   * Returns a test for whether a request may mark a message as one of this server. A message with a
   * node id is marked only if that id is known to no other sending and to no running server, since
   * the mark would otherwise link all marked messages to that id.
   *
   * @param isDue whether a message is part of this sending
   */
  static Predicate<LedgerMessage> markable(
      List<LedgerMessage> ofServer, Predicate<LedgerMessage> isDue) {
    var knownIds = new HashSet<String>();
    knownIds.add(nodeId(ofServer.get(ofServer.size() - 1)));
    ofServer.stream().filter(isDue.negate()).map(Backlog::nodeId).forEach(knownIds::add);
    knownIds.remove("");
    return kept -> !knownIds.contains(nodeId(kept));
  }

  /** Returns the message's node id; empty if it has none, or the all-zero id of an unknown node. */
  private static String nodeId(LedgerMessage kept) {
    var id = kept.message().at("/cluster/nodeId").asString("");
    return id.matches("[0-]*") ? "" : id;
  }

  private static Point point(LedgerMessage kept) {
    var span = TIME_SPAN.matcher(kept.message().path("uptime").asString(""));
    var uptime = 0.0;
    if (span.matches()) {
      var days = span.group(1) == null ? 0 : Long.parseLong(span.group(1));
      var minutes =
          (days * 24 + Long.parseLong(span.group(2))) * 60 + Long.parseLong(span.group(3));
      uptime = minutes * 60 + Double.parseDouble(span.group(4));
    }
    var id = nodeId(kept);
    var sign = id.isEmpty() && !span.matches() ? "version " + kept.message().path("version") : id;
    return new Point(kept, (double) kept.time().getEpochSecond(), uptime, sign);
  }

  /**
   * Adds each message to a run with its sign, or else to the run with the nearest start that it can
   * continue, or to a new run.
   */
  private static List<Chain> runs(List<Point> points) {
    var runs = new ArrayList<Chain>();
    var bySign = new HashMap<String, Chain>();
    var byStart = new TreeMap<Double, List<Chain>>();
    for (var point : points) {
      var run = bySign.get(point.sign);
      if (run == null || (point.time == run.last().time && nodeId(point.kept).isEmpty())) {
        run =
            byStart.subMap(point.start() - HOUR, point.start() + HOUR).values().stream()
                .flatMap(List::stream)
                .filter(each -> point.continues(each.last()))
                .min(
                    Comparator.comparingDouble(
                        each -> Math.abs(each.last().start() - point.start())))
                .orElseGet(Chain::new);
      }
      if (!point.sign.isEmpty()) {
        bySign.putIfAbsent(point.sign, run);
      }
      if (run.points.isEmpty()) {
        runs.add(run);
      } else {
        var neighbors = byStart.getOrDefault(run.last().start(), List.of());
        if (neighbors.remove(run) && neighbors.isEmpty()) {
          byStart.remove(run.last().start());
        }
      }
      run.points.add(point);
      byStart.computeIfAbsent(point.start(), first -> new ArrayList<>(1)).add(run);
    }
    return runs;
  }

  /** Appends each run to the server that has been silent longest, if that was before its start. */
  private static List<Chain> servers(List<Chain> runs) {
    var servers = new PriorityQueue<Chain>(Comparator.comparingDouble(each -> each.last().time));
    runs.sort(Comparator.comparingDouble(each -> each.first().start()));
    for (var run : runs) {
      var silent = servers.isEmpty() ? Double.MAX_VALUE : servers.element().last().time;
      // A time is rounded down to the second, so a start can seem up to a second too early.
      if (run.first().time > silent && run.first().start() > silent - 1) {
        var restarted = servers.remove();
        restarted.points.addAll(run.points);
        servers.add(restarted);
      } else {
        servers.add(run);
      }
    }
    return List.copyOf(servers);
  }
}
