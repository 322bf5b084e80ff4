package dev.usagetelemetry.collector.oracle;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.LongFunction;

/**
 * One server of a {@link World}. Times are seconds since 1970.
 *
 * @param starts the version of each of its processes, by when that started; each runs until the
 *     next. {@link #OFF} stands for no process
 * @param number which the copies of a server share
 * @param settings by field
 * @param jobs by the field that counts their uses
 */
record Server(
    int number,
    int cluster,
    NavigableMap<Long, String> starts,
    long until,
    Map<String, Object> settings,
    Map<String, Job> jobs) {

  static final long HOUR = 3_600;
  static final long DAY = 24 * HOUR;

  static final String OFF = "";

  /** The setting for how many days its clock is wrong. */
  static final String SKEW = "skew";

  /** What the nodes of a cluster tell of each other; a setting under its own name. */
  enum Gossip {
    /** Only the id of the cluster. */
    CLUSTER_ID,
    ALL_MEMBERS,
    /** The leader lists all members, and a follower only itself and the leader. */
    FOLLOWERS_KNOW_THE_LEADER;

    static final String SETTING = "gossiping";
  }

  boolean existsAt(long time) {
    return starts.firstKey() <= time && time < until;
  }

  /** A use that repeats. */
  record Job(long once, long every) {
    static final Job NEVER = new Job(0, Long.MAX_VALUE);

    long uses(long after, long until) {
      return Math.floorDiv(until - once, every) - Math.floorDiv(after - once, every);
    }
  }

  /**
   * The agent's schedule: an hour after a start, and every 24 hours from there, each time with the
   * uses since the message before. The uses after the last one are never sent.
   */
  List<Message> messages(long from, long to, LongFunction<List<Integer>> membersAt) {
    var messages = new ArrayList<Message>();
    starts.forEach((start, version) -> {
      var end = Math.min(Math.min(to, until), requireNonNullElse(starts.higherKey(start), until));
      for (var due = start + HOUR; due < end; due += DAY) {
        if (due >= from && !version.equals(OFF)) {
          messages.add(new Message(this, version, due, due - start, membersAt.apply(due), null));
        }
      }
    });
    return messages;
  }
}
