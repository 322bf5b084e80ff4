package dev.usagetelemetry.collector.population;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.DoubleToIntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A simulated fleet of a product whose ids follow a key. Only the habit {@code LOST} makes an
 * installation leave, whatever happens to its nodes and their keys. Times are in days since the
 * fleet's first day.
 */
final class KeyedFleet {

  /** This Monday is 45 days before all ids change. */
  static final LocalDate FIRST_DAY = LocalDate.of(2026, 10, 19);

  static final int DAYS = 74;

  /** The share of the installations that have a deprecated setting. */
  static final double PERCENT_WITH_THE_SETTING = 40;

  static final int USES_A_DAY = 240;

  static final String OLD = "1.0.0";
  static final String NEW = "1.1.0";
  static final String NEXT = "1.2.0";

  private static final double HOUR = 1.0 / 24;
  private static final long SECONDS_A_DAY = 86_400;

  /** The ways in which an installation is run. */
  enum Habit {
    ALWAYS_ON,
    THREE_STARTS_A_DAY,
    ON_WEEKDAYS,
    ON_HALF_OF_THE_DAYS,
    NEW_CONTAINER_EVERY_THIRD_NIGHT,
    NEW_CONTAINER_EVERY_THIRD_DAY_AT_ANY_HOUR,
    NEW_CONTAINER_EVERY_SECOND_WEEK,
    UPGRADE_TO_A_KEY,
    UPGRADE_TO_A_KEY_WHILE_IDS_CHANGE,
    HALF_GROW_TO_THREE_NODES,
    EACH_OF_THREE_NODES_NEW_AFTER_TWO_MONTHS,
    REDEPLOYED_ON_MONDAY_AND_THURSDAY,
    REPLACED_BY_THE_NEXT_RELEASE,
    UPGRADE_TO_A_KEY_WITHIN_FIVE_DAYS,
    REPLACED_WITHIN_FIVE_DAYS,
    JOINS_ON_THE_SATURDAY_AFTER_IDS_CHANGE,
    LOST
  }

  /**
   * One run of a server.
   *
   * @param key null for the old release, which stores no key
   * @param size the number of nodes in its cluster on each day
   */
  private record Run(
      int installation,
      double start,
      double stop,
      @Nullable Long key,
      DoubleToIntFunction size,
      String version) {

    Run(int installation, double start, double stop, @Nullable Long key, DoubleToIntFunction size) {
      this(installation, start, stop, key, size, key == null ? OLD : NEW);
    }

    /** Returns the time of its report on a day, which is an hour after the time of its start. */
    double reportOn(int day) {
      return start + HOUR + Math.ceil(day - start - HOUR);
    }

    boolean reportsOn(int day) {
      return reportOn(day) > start && reportOn(day) < stop;
    }
  }

  private final Random random = new Random(1);
  private final List<Run> runs = new ArrayList<>();
  private final int installations;
  private final int each;
  private final LocalDate firstDay;

  KeyedFleet(List<Habit> habits, int each) {
    this(habits, each, FIRST_DAY);
  }

  KeyedFleet(List<Habit> habits, int each, LocalDate firstMonday) {
    this.firstDay = firstMonday;
    this.each = each;
    this.installations = habits.size() * each;
    IntStream.range(0, installations).forEach(at -> add(at, habits.get(at / each)));
  }

  private void add(int at, Habit habit) {
    var key = random.nextLong();
    var longAgo = -5 - random.nextDouble();
    switch (habit) {
      case ALWAYS_ON -> runs.add(new Run(at, longAgo, DAYS, key, _ -> 1));
      case THREE_STARTS_A_DAY -> restarted(at, longAgo, 1.0 / 3, 0.2, key, 1);
      case ON_WEEKDAYS -> duringTheDay(at, key, day -> day % 7 < 5);
      case ON_HALF_OF_THE_DAYS -> duringTheDay(at, key, _ -> random.nextBoolean());
      case NEW_CONTAINER_EVERY_THIRD_NIGHT -> restarted(at, -(at % 3) - 2.9, 3, 0, null, 1);
      case NEW_CONTAINER_EVERY_THIRD_DAY_AT_ANY_HOUR ->
          restarted(at, -3 - 3 * random.nextDouble(), 3, 0.2, null, 1);
      case NEW_CONTAINER_EVERY_SECOND_WEEK ->
          restarted(at, -14 * random.nextDouble(), 14, 0.2, null, 1);
      case UPGRADE_TO_A_KEY -> upgraded(at, longAgo, 20, key);
      case UPGRADE_TO_A_KEY_WHILE_IDS_CHANGE -> upgraded(at, longAgo, 42, key);
      case HALF_GROW_TO_THREE_NODES -> {
        var grown = at % 2 == 0 ? 20 + 10 * random.nextDouble() : 2 * DAYS;
        DoubleToIntFunction size = time -> time < grown ? 1 : 3;
        runs.add(new Run(at, longAgo, DAYS, key, size));
        runs.add(new Run(at, grown, DAYS, random.nextLong(), size));
        runs.add(new Run(at, grown, DAYS, random.nextLong(), size));
      }
      case EACH_OF_THREE_NODES_NEW_AFTER_TWO_MONTHS ->
          IntStream.range(0, 3)
              .forEach(_ -> restarted(at, -60 * random.nextDouble(), 60, 0.2, null, 3));
      case REDEPLOYED_ON_MONDAY_AND_THURSDAY -> {
        var start = longAgo;
        for (var day = 0; start < DAYS; day += day % 7 == 0 ? 3 : 4) {
          var stop = day + (9 + 8 * random.nextDouble()) * HOUR;
          runs.add(new Run(at, start, stop, random.nextLong(), _ -> 1));
          start = stop;
        }
      }
      case REPLACED_BY_THE_NEXT_RELEASE -> {
        runs.add(new Run(at, longAgo, 24, key, _ -> 1));
        runs.add(new Run(at, 24, DAYS, random.nextLong(), _ -> 1, NEXT));
      }
      case UPGRADE_TO_A_KEY_WITHIN_FIVE_DAYS -> replaced(at, longAgo, null);
      case REPLACED_WITHIN_FIVE_DAYS -> replaced(at, longAgo, key);
      case JOINS_ON_THE_SATURDAY_AFTER_IDS_CHANGE -> runs.add(new Run(at, 47, DAYS, key, _ -> 1));
      case LOST -> runs.add(new Run(at, longAgo, 24, key, _ -> 1));
    }
  }

  /** Adds a run after each other. Without a kept key, each run makes a new one. */
  private void restarted(
      int at, double first, double days, double spread, @Nullable Long keptKey, int size) {
    for (var start = first; start < DAYS; ) {
      var stop = start + days * (1 + spread * (2 * random.nextDouble() - 1));
      var key = keptKey == null ? random.nextLong() : keptKey;
      runs.add(new Run(at, start, stop, key, _ -> size));
      start = stop;
    }
  }

  private void duringTheDay(int at, long key, IntPredicate isOn) {
    IntStream.range(0, DAYS)
        .filter(isOn)
        .forEach(day -> runs.add(new Run(at, day + 0.3, day + 0.7, key, _ -> 1)));
  }

  /** From the day of the release on, 15% of the remaining servers upgrade each day, at any hour. */
  private void upgraded(int at, double start, int release, long key) {
    var rank = (at % each + 0.5) / each;
    var upgrade = release + Math.log(1 - rank) / Math.log(0.85);
    runs.add(new Run(at, start, upgrade, null, _ -> 1));
    runs.add(new Run(at, upgrade, DAYS, key, _ -> 1));
  }

  /** Replaces a server at any hour of the days 33 to 37. */
  private void replaced(int at, double start, @Nullable Long oldKey) {
    var time = 33 + 5 * random.nextDouble();
    runs.add(new Run(at, start, time, oldKey, _ -> 1));
    runs.add(new Run(at, time, DAYS, random.nextLong(), _ -> 1));
  }

  LocalDate day(int number) {
    return firstDay.plusDays(number);
  }

  int installations() {
    return installations;
  }

  /** Returns how many installations have sent any message from one day to another. */
  long reporting(int from, int to) {
    return runs.stream()
        .filter(run -> IntStream.rangeClosed(from, to).anyMatch(run::reportsOn))
        .map(Run::installation)
        .distinct()
        .count();
  }

  /** Returns how many installations have run for more than an hour of a day. */
  long running(int day) {
    return runs.stream()
        .filter(run -> run.start() + HOUR < day + 1 && run.stop() > day)
        .map(Run::installation)
        .distinct()
        .count();
  }

  /** Returns how many nodes the fleet has when a day is over, whether they run or not. */
  int nodes(int day) {
    var sizes = new int[installations];
    runs.forEach(run -> sizes[run.installation()] = run.size().applyAsInt(day + 1));
    return IntStream.of(sizes).sum();
  }

  /** Returns the percentage of the nodes that run the old release when a day is over. */
  double percentOnTheOldRelease(int day) {
    var old = runs.stream().filter(run -> run.key() == null && run.stop() > day + 1);
    return 100.0 * old.count() / nodes(day);
  }

  /** Returns the messages that the chosen installations have sent on a day. */
  List<String> messages(int day, IntPredicate installation) {
    return runs.stream()
        .filter(run -> run.reportsOn(day) && installation.test(run.installation()))
        .map(run -> message(run, day))
        .toList();
  }

  private String message(Run run, int day) {
    var time = run.reportOn(day);
    var up = Math.round((time - run.start()) * SECONDS_A_DAY);
    var days = up < SECONDS_A_DAY ? "" : up / SECONDS_A_DAY + ".";
    var message = JsonMapper.shared().createObjectNode();
    message.put("version", run.version());
    message.put("countedFor", up < SECONDS_A_DAY ? "01:00:00" : "1.00:00:00");
    message.put("deliveries", up < SECONDS_A_DAY ? USES_A_DAY / 24 : USES_A_DAY);
    message.put("uptime", days + "01:00:00.%07d".formatted(random.nextInt(10_000_000)));
    message
        .withObject("/configuration")
        .put("clusterSize", run.size().applyAsInt(time))
        .put("webSocketTls", run.installation() % 5 < 2);
    if (run.key() != null) {
      var period = day(day).toEpochDay() / 90;
      var id = new UUID((period << 16) + 0x8000, Long.MIN_VALUE + (run.key() >>> 16));
      message.withObject("/cluster").put("nodeId", id.toString());
    }
    return message.toString();
  }
}
