package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Server.DAY;
import static dev.usagetelemetry.collector.oracle.Server.HOUR;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Makes a world from a seed. Those with an even seed are uneventful. */
final class RandomWorld {

  /** How often a server is started again. */
  private enum Restarts {
    NEVER(1_000 * DAY),
    MONTHLY(30 * DAY),
    WEEKLY(7 * DAY),
    NIGHTLY(DAY),
    ON_WEEKDAYS(6 * HOUR),
    OFTEN(8 * HOUR);

    private final long every;

    Restarts(long every) {
      this.every = every;
    }
  }

  private final SplittableRandom random;
  private final boolean isUneventful;
  private final int nodes;
  private final int days;
  private final Releases releases;
  private final long begin;
  private final long end;
  private final String badRelease;
  private final Map<String, Supplier<?>> settings = new TreeMap<>();
  private final Supplier<Restarts> restarts;
  private final Supplier<String> versions;
  private final Supplier<Boolean> hasJobs;
  private final Supplier<List<Component>> components;
  private final List<Server> servers = new ArrayList<>();

  private RandomWorld(int seed) {
    this.random = new SplittableRandom(seed);
    this.isUneventful = seed % 2 == 0;
    this.nodes = seed % 99 == 25 ? 5_000 : (int) (10 * Math.pow(150, random.nextDouble()));
    // Only small worlds are long, so that none costs more than some seconds.
    this.days = random.nextInt(38, nodes < 300 && random.nextInt(3) == 0 ? 125 : 50);
    // Ids change on 2026-12-03.
    this.releases =
        new Releases(
            LocalDate.of(2026, 12, 3).plusDays(random.nextInt(random.nextInt(3) == 0 ? 4 : 90)));
    this.end = (releases.today().toEpochDay() + 1) * DAY;
    this.begin = end - (days + 1) * DAY;
    this.badRelease = !isUneventful && random.nextBoolean() ? "4.2.0" : "";
    this.restarts = skewed(List.of(Restarts.values()));
    this.versions = skewed(List.of(Releases.OLDEST, "3.9.0", "4.0.0", "4.0.0"));
    this.hasJobs = skewed(List.of(true, false));
    settings.put(
        "configuration.clusterSize", skewed(random.nextBoolean() ? List.of(1) : List.of(1, 3, 5)));
    settings.put("configuration.insecure", skewed(List.of(true, false)));
    settings.put("configuration.legacy", skewed(List.of(true, false)));
    settings.put("configuration.engine", skewed(List.of("Disk", "Memory", "Cloud")));
    settings.put("environment.javaVersion", skewed(List.of(8, 17, 21)));
    settings.put("queues.count", skewed(List.of(0, 3, 40)));
    settings.put("jobs.Running", skewed(List.of(0, 2)));
    // With numbers of their own, so that they do not change what else a seed stands for.
    this.components =
        seed % 3 == 0 ? List::of : skewed(Component.combinations(), new SplittableRandom(-seed));
  }

  static World of(int seed) {
    return new RandomWorld(seed).play(seed);
  }

  private World play(int seed) {
    var lifetime = List.of(60, 300, 10_000).get(random.nextInt(3)) * DAY;
    var founded = 0;
    for (; servers.size() < nodes; founded++) {
      install(begin - random.nextLong(100 * DAY), begin + after(lifetime));
    }
    // As many come as leave, unless the product grows.
    var between = lifetime / founded / (isUneventful ? 1 : random.nextInt(1, 4));
    for (var time = begin + after(between); time < end; time += after(between)) {
      install(time, time + after(lifetime));
    }
    if (random.nextBoolean()) {
      autoscale(1 + random.nextInt(founded) / 4);
    }
    var hasIds = random.nextInt(3) > 0;
    var minGroup = nodes < 40 || random.nextInt(3) == 0 ? 1 : random.nextInt(4) == 0 ? 5 : 20;
    var down = end - random.nextLong(random.nextBoolean() ? 6 * DAY : 36 * DAY);
    var up = down + List.of(0L, 0L, 6 * HOUR, 3 * DAY).get(random.nextInt(4));
    var name =
        "seed %d: %d nodes, %d days until %s, ids %s, --min-group %d, down for %d hours on %s"
            .formatted(
                seed,
                nodes,
                days,
                releases.today(),
                hasIds,
                minGroup,
                (up - down) / HOUR,
                LocalDate.ofEpochDay(down / DAY));
    return new World(
        name,
        releases.today(),
        hasIds,
        minGroup,
        random.nextInt(5) == 0,
        badRelease,
        isUneventful,
        World.play(servers, releases.today(), days, hasIds, time -> time >= down && time < up));
  }

  /** Each day, some servers run for three hours. They differ from the others. */
  private void autoscale(int each) {
    settings.put("configuration.insecure", skewed(List.of(true, false)));
    settings.put("jobs.Running", skewed(List.of(0, 2)));
    settings.put("configuration.clusterSize", () -> 1);
    for (var time = begin; time < end; time += after(DAY / each)) {
      install(time, time + 3 * HOUR);
    }
  }

  private void install(long from, long until) {
    var values = new HashMap<String, Object>();
    settings.forEach((field, value) -> values.put(field, value.get()));
    values.put(Component.FIELD, components.get());
    var jobs =
        Map.of(
            "deliveries",
            job(HOUR),
            "commands.Daily",
            job(DAY),
            "commands.Monthly",
            job(30 * DAY),
            "commands.Quarterly",
            job(90 * DAY),
            "commands.Never",
            Server.Job.NEVER,
            "commands.Setup",
            new Server.Job(from + 60, Long.MAX_VALUE));
    var starts = upgrades(from);
    var leaves = until;
    for (var start : starts.entrySet()) {
      if (start.getValue().equals(badRelease) && random.nextBoolean()) {
        leaves = Math.min(until, start.getKey() + 2 * DAY);
      }
    }
    var habit = restarts.get();
    for (var time = from + habit.every; time < Math.min(end, leaves); time += habit.every) {
      var rests =
          habit == Restarts.ON_WEEKDAYS
              && LocalDate.ofEpochDay(time / DAY).getDayOfWeek().getValue() > 5;
      if (!rests && time > begin - 31 * DAY) {
        starts.put(time, starts.floorEntry(time).getValue());
      }
    }
    var cluster = servers.size();
    values.put("_service", cluster % 11 == 10 ? "" : "service-" + cluster % 11);
    for (var node = 0; node < (int) values.get("configuration.clusterSize"); node++) {
      servers.add(new Server(servers.size(), cluster, starts, leaves, values, jobs));
    }
  }

  /** Four in five take each release of their line within ten days, and a few try a candidate. */
  private NavigableMap<Long, String> upgrades(long from) {
    var first = versions.get();
    var starts = new TreeMap<>(Map.of(from, first));
    if (!isUneventful && random.nextInt(5) > 0) {
      var line = random.nextInt(20) == 0 ? "5.0" : first.substring(0, 2);
      var delay = random.nextLong(10 * DAY);
      for (var version : Releases.AGES.keySet()) {
        if (version.startsWith(line)) {
          starts.put(Math.max(from, releases.date(version).toEpochDay() * DAY + delay), version);
        }
      }
    }
    return starts;
  }

  private Server.Job job(long every) {
    return hasJobs.get() ? new Server.Job(random.nextLong(every), every) : Server.Job.NEVER;
  }

  private long after(long mean) {
    return 1 + (long) (mean * random.nextExponential());
  }

  /** Some values are common, some are rare, and some never occur. */
  private <T> Supplier<T> skewed(List<T> values) {
    return skewed(values, random);
  }

  private static <T> Supplier<T> skewed(List<T> values, SplittableRandom random) {
    var urn = new ArrayList<>(List.of(values.get(random.nextInt(values.size()))));
    values.forEach(
        value ->
            urn.addAll(
                Collections.nCopies(List.of(0, 0, 1, 10, 30).get(random.nextInt(5)), value)));
    return () -> urn.get(random.nextInt(urn.size()));
  }
}
