package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Server.DAY;
import static dev.usagetelemetry.collector.oracle.Server.HOUR;
import static java.util.stream.Collectors.groupingBy;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Servers over some months, and the messages that a collector has kept of them, until noon today.
 *
 * @param badRelease after which more servers leave than after the others; empty if there is none
 * @param isUneventful whether nothing changes in it but by chance
 * @param days a day without a message is missing
 */
record World(
    String name,
    LocalDate today,
    boolean hasIds,
    int minGroup,
    boolean withTests,
    String badRelease,
    boolean isUneventful,
    NavigableMap<LocalDate, List<Message>> days) {

  /** A day keeps the last message of each id with all its uses, and each message that has none. */
  static NavigableMap<LocalDate, List<Message>> play(
      List<Server> servers, LocalDate today, int days, boolean hasIds, LongPredicate isDown) {
    var midnight = today.toEpochDay() * DAY;
    var kept = new TreeMap<LocalDate, List<Message>>();
    for (var server : servers) {
      var last = new TreeMap<Long, Message>();
      for (var message : server.messages(midnight - days * DAY, midnight + 12 * HOUR)) {
        if (!isDown.test(message.time())) {
          last.merge(hasIds ? message.time() / DAY : message.time(), message, Message::then);
        }
      }
      last.values()
          .forEach(
              message ->
                  kept.computeIfAbsent(message.day(), none -> new ArrayList<>()).add(message));
    }
    return kept;
  }

  Releases releases() {
    return new Releases(today);
  }

  boolean isOwnFleet() {
    return minGroup == 1;
  }

  /** The last day that is over. */
  LocalDate last() {
    return days.lowerKey(today);
  }

  /** The last day that the figures may tell of. */
  LocalDate lastShown() {
    return isOwnFleet() ? days.lastKey() : last();
  }

  List<Message> on(LocalDate day) {
    return day.isAfter(lastShown()) ? List.of() : days.getOrDefault(day, List.of());
  }

  List<Message> during(LocalDate from, LocalDate to) {
    return days.headMap(lastShown(), true).entrySet().stream()
        .filter(day -> !day.getKey().isBefore(from) && !day.getKey().isAfter(to))
        .flatMap(day -> day.getValue().stream())
        .toList();
  }

  /** The last days that are over, and today if it is shown. */
  List<Message> lately(int number) {
    return during(last().minusDays(number - 1), lastShown());
  }

  /** Up for less than a day, with an id that no other day has. */
  Predicate<Message> isShortLived(LocalDate until) {
    Function<Message, Long> id = message -> message.server().number() * 1_000L + message.period();
    var seen =
        during(days.firstKey(), until).stream().collect(groupingBy(id, Collectors.counting()));
    return message -> message.isYoung() && (!hasIds || seen.get(id.apply(message)) == 1);
  }

  /** The nodes of the last day, and those of today that cannot be the same. */
  List<Message> running() {
    var areLinked = hasIds && last().toEpochDay() / 90 == lastShown().toEpochDay() / 90;
    Function<Message, List<Object>> alike =
        each ->
            areLinked
                ? List.of(each.server().number())
                : Arrays.asList(
                    each.version(),
                    each.components(),
                    each.value("environment.javaVersion"),
                    each.value("configuration.insecure"));
    var groups = new HashMap<>(on(last()).stream().collect(groupingBy(alike)));
    on(lastShown()).stream()
        .collect(groupingBy(alike))
        .forEach(
            (key, later) ->
                groups.merge(
                    key,
                    later,
                    (before, now) -> areLinked || now.size() > before.size() ? now : before));
    return groups.values().stream().flatMap(List::stream).toList();
  }

  @Override
  public String toString() {
    return name;
  }
}
