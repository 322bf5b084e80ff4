package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Server.DAY;
import static dev.usagetelemetry.collector.oracle.Server.HOUR;

import java.time.DayOfWeek;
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
    OFF_ON_WEEKENDS(DAY),
    OFTEN(8 * HOUR);

    private final long every;

    Restarts(long every) {
      this.every = every;
    }
  }

  private final SplittableRandom random;
  private final boolean isUneventful;
  private final int vendor;
  private final boolean isPosted;
  private final boolean hasIds;
  private final int nodes;
  private final int days;
  private final Releases releases;
  private final long begin;
  private final long end;
  private final String badRelease;
  private final Map<String, Supplier<?>> settings = new TreeMap<>();
  private final Supplier<Integer> sizes;
  private final Supplier<Restarts> restarts;
  private final Supplier<String> versions;
  private final Supplier<Boolean> hasJobs;
  private final Supplier<List<Component>> components;
  private final List<Server> servers = new ArrayList<>();

  private RandomWorld(int seed) {
    this.random = new SplittableRandom(seed);
    this.isUneventful = seed % 2 == 0;
    // Some vendors have 15 or 40 installations.
    this.vendor = seed % 10 == 3 ? 15 : seed % 10 == 7 ? 40 : 0;
    this.isPosted = seed % 8 == 5;
    this.nodes =
        seed % 99 == 25 ? 5_000 : (int) (10 * Math.pow(isPosted ? 30 : 150, random.nextDouble()));
    // Only small worlds are long, so that none costs more than some seconds.
    this.days =
        isPosted ? 10 : random.nextInt(38, nodes < 300 && random.nextInt(3) == 0 ? 125 : 50);
    // Ids change on 2026-12-03.
    this.releases =
        new Releases(
            LocalDate.of(2026, 12, 3).plusDays(random.nextInt(random.nextInt(3) == 0 ? 4 : 90)));
    this.end = (releases.today().toEpochDay() + 1) * DAY;
    this.begin = end - (days + 1) * DAY;
    this.badRelease = !isUneventful && random.nextBoolean() ? "4.2.0" : "";
    this.hasIds = random.nextInt(3) > 0;
    this.restarts = skewed(List.of(Restarts.values()));
    this.versions = skewed(List.of(Releases.OLDEST, "3.9.0", "4.0.0", "4.0.0"));
    this.hasJobs = skewed(List.of(true, false));
    this.sizes = skewed(random.nextBoolean() ? List.of(1) : List.of(1, 3, 5, 12));
    if (hasIds) {
      settings.put(Server.Gossip.SETTING, skewed(List.of(Server.Gossip.values())));
    }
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
    for (; vendor > 0 ? founded < vendor : servers.size() < nodes; founded++) {
      install(begin - random.nextLong(100 * DAY), begin + after(lifetime), sizes.get());
    }
    if (seed % 3 == 1) {
      addLargeCustomer();
    }
    // As many come as leave, unless the product grows.
    var between = lifetime / founded / (isUneventful ? 1 : random.nextInt(1, 4));
    for (var time = begin + after(between); time < end; time += after(between)) {
      install(time, time + after(lifetime), sizes.get());
    }
    if (random.nextBoolean()) {
      autoscale(1 + random.nextInt(founded) / 4);
    }

    var minGroup =
        isPosted || vendor > 0
            ? (vendor == 15 ? 5 : 20)
            : nodes < 40 || random.nextInt(3) == 0 ? 1 : random.nextInt(4) == 0 ? 5 : 20;
    var down = end - random.nextLong(random.nextBoolean() ? 6 * DAY : 36 * DAY);
    var up = down + List.of(0L, 0L, 6 * HOUR, 3 * DAY).get(random.nextInt(4));
    var name =
        "seed %d: %d nodes, %d days until %s, ids %s, --min-group %d, down for %d hours on %s"
            .formatted(
                seed,
                servers.size(),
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
        isPosted,
        World.play(servers, releases.today(), days, hasIds, time -> time >= down && time < up));
  }

  /** It has half of all nodes, or 200, and values that nobody else has. */
  private void addLargeCustomer() {
    var others = new TreeMap<>(settings);
    settings.put("environment.javaVersion", () -> 25);
    settings.put("queues.count", () -> 900);
    if (hasIds && servers.size() > 30) {
      settings.put(Server.Gossip.SETTING, () -> Server.Gossip.FOLLOWERS_KNOW_THE_LEADER);
    }
    install(begin - 50 * DAY, Long.MAX_VALUE, Math.min(200, servers.size()));
    settings.putAll(others);
  }

  /** Each day, some test runs take three hours. They differ from the others. */
  private void autoscale(int each) {
    settings.put("configuration.insecure", skewed(List.of(true, false)));
    settings.put("jobs.Running", skewed(List.of(0, 2)));

    for (var time = begin; time < end; time += after(DAY / each)) {
      install(time, time + 3 * HOUR, 1);
    }
  }

  private void install(long from, long until, int size) {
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
    var upgrades = upgrades(from);
    var leaves = until;
    for (var upgrade : upgrades.entrySet()) {
      if (upgrade.getValue().equals(badRelease) && random.nextBoolean()) {
        leaves = Math.min(until, upgrade.getKey() + 2 * DAY);
      }
    }
    var habit = restarts.get();
    var cluster = servers.size();
    values.put("_service", cluster % 11 == 10 ? "" : "service-" + cluster % 11);
    // A cluster upgrades node by node, over up to four days.
    var rollout = random.nextBoolean() ? 0 : random.nextLong(4 * DAY);
    var changes = size > 1 && !isUneventful && random.nextBoolean();
    for (var node = 0; node < size; node++) {
      var own = new HashMap<>(values);
      if (hasIds && cluster % 53 == 52 && node == size - 1) {
        own.put(Server.SKEW, random.nextInt(-200, 200));
      }
      // A third of the nodes join later, and another third are replaced.
      var time = random.nextLong(Math.max(from, begin) + 2 * DAY, Math.max(from, end) + 3 * DAY);
      var joins = changes && node % 3 == 1 ? time : from;
      var stays = changes && node % 3 == 2 ? Math.min(leaves, time) : leaves;
      var starts = starts(upgrades, rollout * node / size, joins, stays, habit);
      servers.add(new Server(servers.size(), cluster, starts, stays, own, jobs));
      if (stays < leaves) {
        servers.add(
            new Server(
                servers.size(),
                cluster,
                starts(upgrades, 0, stays, leaves, habit),
                leaves,
                own,
                jobs));
      }
    }
    if (hasIds && size == 1 && cluster % 29 == 28) {
      addCopies(servers.get(cluster));
    }
  }

  /** They share its data folder, and so its ids. */
  private void addCopies(Server original) {
    for (var copy = 1; copy <= 3; copy++) {
      var starts = new TreeMap<Long, String>();
      var later = copy * 1_000L;
      original.starts().forEach((time, version) -> starts.put(time + later, version));
      servers.add(
          new Server(
              original.number(),
              original.cluster(),
              starts,
              original.until(),
              original.settings(),
              original.jobs()));
    }
  }

  /** The processes of a node that takes each upgrade of its cluster with some delay. */
  private NavigableMap<Long, String> starts(
      NavigableMap<Long, String> upgrades, long delay, long from, long until, Restarts habit) {
    var versions = new TreeMap<>(Map.of(from, upgrades.floorEntry(from).getValue()));
    upgrades.tailMap(from, false).forEach((time, version) -> versions.put(time + delay, version));
    var starts = new TreeMap<>(versions);
    for (var time = from + habit.every; time < Math.min(end, until); time += habit.every) {
      var weekday = LocalDate.ofEpochDay(time / DAY).getDayOfWeek();
      var version = versions.floorEntry(time).getValue();
      if (habit == Restarts.OFF_ON_WEEKENDS) {
        if (weekday == DayOfWeek.SATURDAY || weekday == DayOfWeek.MONDAY) {
          starts.put(
              weekday == DayOfWeek.MONDAY ? time : time / DAY * DAY,
              weekday == DayOfWeek.MONDAY ? version : Server.OFF);
        }
      } else if ((habit != Restarts.ON_WEEKDAYS || weekday.getValue() <= 5)
          && time > begin - 31 * DAY) {
        starts.put(time, version);
      }
    }
    return starts;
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
    values.forEach(value ->
        urn.addAll(Collections.nCopies(List.of(0, 0, 1, 10, 30).get(random.nextInt(5)), value)));
    return () -> urn.get(random.nextInt(urn.size()));
  }
}
