package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Server.DAY;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Worlds in which a plausible way to count gives a wrong answer. */
enum KnownWorld {
  VULNERABLE_SERVERS_ARE_DEPLOYED_DAILY(30, 10, 1),
  ALL_USE_A_FEATURE_MONTHLY(160, 40, 20),
  HALF_LACK_SUPPORT_AND_THE_OTHERS_RESTART_DAILY(60, 3, 1),
  NINE_OF_100_LACK_SUPPORT(100, 3, 20),
  NODES_LEAVE_WHATEVER_THEY_RUN(2_000, 60, 20),
  MOST_RUN_THE_LATEST_PATCH_OF_AN_OLD_LINE(300, 60, 20),
  HALF_OF_102_ARE_AFFECTED(102, 3, 20),
  NINE_OF_TEN_HAVE_AN_OLD_TOMCAT_INSIDE(10, 3, 1),
  NINE_OF_100_HAVE_AN_OLD_TOMCAT_INSIDE(100, 3, 20);

  private final int nodes;
  private final int days;
  private final int minGroup;

  KnownWorld(int nodes, int days, int minGroup) {
    this.nodes = nodes;
    this.days = days;
    this.minGroup = minGroup;
  }

  World until(LocalDate today) {
    var begin = (today.toEpochDay() - days) * DAY;
    var servers = IntStream.range(0, nodes).mapToObj(node -> server(node, begin)).toList();
    var hasIds = minGroup > 1;
    return new World(
        name(),
        today,
        hasIds,
        minGroup,
        false,
        "",
        false,
        World.play(servers, today, days, hasIds, time -> time / DAY == today.toEpochDay()));
  }

  private Server server(int node, long begin) {
    var starts = new TreeMap<>(Map.of(begin - 5 * DAY, version(node, 0)));
    var restartsDaily =
        (this == VULNERABLE_SERVERS_ARE_DEPLOYED_DAILY && node < 27)
            || (this == HALF_LACK_SUPPORT_AND_THE_OTHERS_RESTART_DAILY && node >= 30);
    for (var day = 0; day < days; day++) {
      if (restartsDaily || !version(node, day).equals(starts.lastEntry().getValue())) {
        starts.put(begin + day * DAY, version(node, day));
      }
    }
    var until =
        this == NODES_LEAVE_WHATEVER_THEY_RUN ? begin + (node / 6 + 1) * DAY : Long.MAX_VALUE;
    var monthly =
        this == ALL_USE_A_FEATURE_MONTHLY
            ? new Server.Job(begin + 20 * DAY, 30 * DAY)
            : Server.Job.NEVER;
    return new Server(
        node,
        node,
        starts,
        until,
        Map.of(
            "configuration.clusterSize",
            1,
            "environment.javaVersion",
            17,
            Component.FIELD,
            components(node)),
        Map.of("commands.Monthly", monthly));
  }

  private List<Component> components(int node) {
    return this == NINE_OF_TEN_HAVE_AN_OLD_TOMCAT_INSIDE
            || this == NINE_OF_100_HAVE_AN_OLD_TOMCAT_INSIDE
        ? List.of(node < 9 ? Component.OLD_TOMCAT : Component.PATCHED_TOMCAT)
        : List.of();
  }

  private String version(int node, int day) {
    return switch (this) {
      case VULNERABLE_SERVERS_ARE_DEPLOYED_DAILY -> node < 27 ? "3.9.0" : "4.0.0";
      case ALL_USE_A_FEATURE_MONTHLY,
          NINE_OF_TEN_HAVE_AN_OLD_TOMCAT_INSIDE,
          NINE_OF_100_HAVE_AN_OLD_TOMCAT_INSIDE ->
          "4.0.0";
      case HALF_LACK_SUPPORT_AND_THE_OTHERS_RESTART_DAILY -> node < 30 ? Releases.OLDEST : "4.0.0";
      case NINE_OF_100_LACK_SUPPORT -> node < 9 ? Releases.OLDEST : node < 40 ? "3.9.2" : "4.0.0";
      case NODES_LEAVE_WHATEVER_THEY_RUN ->
          node % 5 == 0 ? "3.9.0" : "4.%d.0".formatted((day + 5 + node % 11) / 20);
      case MOST_RUN_THE_LATEST_PATCH_OF_AN_OLD_LINE ->
          node % 10 < 6 ? "3.9." + day / 14 : "4.%d.0".formatted(node % 10 - 6);
      case HALF_OF_102_ARE_AFFECTED -> node < 51 ? "3.9.0" : "4.0.0";
    };
  }
}
