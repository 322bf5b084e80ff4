package dev.usagetelemetry.collector.oracle;

import static java.util.Objects.requireNonNullElse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/**
 * One server of a {@link World}. Times are seconds since 1970.
 *
 * @param starts the version of each of its processes, by when that started; each runs until the
 *     next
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
  List<Message> messages(long from, long to) {
    var messages = new ArrayList<Message>();
    starts.forEach(
        (start, version) -> {
          var end =
              Math.min(Math.min(to, until), requireNonNullElse(starts.higherKey(start), until));
          for (var due = start + HOUR; due < end; due += DAY) {
            if (due >= from) {
              messages.add(new Message(this, version, due, due - start));
            }
          }
        });
    return messages;
  }
}
