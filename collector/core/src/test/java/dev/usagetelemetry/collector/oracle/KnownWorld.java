package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Server.DAY;
import static dev.usagetelemetry.collector.oracle.Server.HOUR;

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
  NINE_OF_100_HAVE_AN_OLD_TOMCAT_INSIDE(100, 3, 20),
  ONE_CUSTOMER_HAS_A_CLUSTER_OF_24(144, 3, 20),
  EACH_OF_120_CLUSTERS_STILL_HAS_A_VULNERABLE_NODE(360, 3, 20),
  SIXTY_CLUSTERS_REPLACE_A_NODE_DAILY(60 * 12, 6, 20),
  FOLLOWERS_OF_FIVE_CLUSTERS_LIST_ONLY_THEIR_LEADER(25, 3, 2),
  FORTY_VULNERABLE_ONES_REST_FOR_TWO_DAYS(100, 9, 20),
  OF_40_INSTALLATIONS_22_ARE_EXPOSED(40, 3, 20),
  THIRTY_TESTS_RUN_EACH_DAY(100 + 30 * 20, 20, 20),
  OF_400_INSTALLATIONS_FIVE_ARE_LEFT(400, 9, 20);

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
        false,
        World.play(servers, today, days, hasIds, time -> time / DAY == today.toEpochDay()));
  }

  private Server server(int node, long begin) {
    var from = from(node, begin);
    var starts = new TreeMap<>(Map.of(from, version(node, 0)));
    var restartsDaily =
        (this == VULNERABLE_SERVERS_ARE_DEPLOYED_DAILY && node < 27)
            || (this == HALF_LACK_SUPPORT_AND_THE_OTHERS_RESTART_DAILY && node >= 30);
    for (var day = 0; day < days; day++) {
      if (restartsDaily || !version(node, day).equals(starts.lastEntry().getValue())) {
        starts.put(begin + day * DAY, version(node, day));
      }
    }
    var monthly =
        this == ALL_USE_A_FEATURE_MONTHLY
            ? new Server.Job(begin + 20 * DAY, 30 * DAY)
            : Server.Job.NEVER;
    var gossip =
        switch (this) {
          case SIXTY_CLUSTERS_REPLACE_A_NODE_DAILY -> Server.Gossip.ALL_MEMBERS;
          case FOLLOWERS_OF_FIVE_CLUSTERS_LIST_ONLY_THEIR_LEADER ->
              Server.Gossip.FOLLOWERS_KNOW_THE_LEADER;
          default -> Server.Gossip.CLUSTER_ID;
        };
    var java = this == ONE_CUSTOMER_HAS_A_CLUSTER_OF_24 && node >= 120 ? 8 : 17;
    return new Server(
        node,
        cluster(node),
        starts,
        until(node, begin, from),
        Map.of(
            Server.Gossip.SETTING,
            gossip,
            "environment.javaVersion",
            java,
            Component.FIELD,
            components(node)),
        Map.of("commands.Monthly", monthly));
  }

  private int cluster(int node) {
    return switch (this) {
      case ONE_CUSTOMER_HAS_A_CLUSTER_OF_24 -> Math.min(node, 120);
      case EACH_OF_120_CLUSTERS_STILL_HAS_A_VULNERABLE_NODE -> node / 3;
      case SIXTY_CLUSTERS_REPLACE_A_NODE_DAILY -> node / 12;
      case FOLLOWERS_OF_FIVE_CLUSTERS_LIST_ONLY_THEIR_LEADER -> node / 5;
      default -> node;
    };
  }

  private long from(int node, long begin) {
    if (this == SIXTY_CLUSTERS_REPLACE_A_NODE_DAILY && node % 12 >= 6) {
      return begin + (node % 12 - 6) * DAY;
    }
    return this == THIRTY_TESTS_RUN_EACH_DAY && node >= 100
        ? begin + (node - 100) / 30 * DAY
        : begin - 5 * DAY;
  }

  private long until(int node, long begin, long from) {
    return switch (this) {
      case NODES_LEAVE_WHATEVER_THEY_RUN -> begin + (node / 6 + 1) * DAY;
      case SIXTY_CLUSTERS_REPLACE_A_NODE_DAILY ->
          node % 12 < 6 ? begin + node % 12 * DAY : Long.MAX_VALUE;
      case THIRTY_TESTS_RUN_EACH_DAY -> node >= 100 ? from + 3 * HOUR : Long.MAX_VALUE;
      case OF_400_INSTALLATIONS_FIVE_ARE_LEFT ->
          node >= 5 ? begin + (days - 1) * DAY : Long.MAX_VALUE;
      default -> Long.MAX_VALUE;
    };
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
      case HALF_LACK_SUPPORT_AND_THE_OTHERS_RESTART_DAILY -> node < 30 ? Releases.OLDEST : "4.0.0";
      case NINE_OF_100_LACK_SUPPORT -> node < 9 ? Releases.OLDEST : node < 40 ? "3.9.2" : "4.0.0";
      case NODES_LEAVE_WHATEVER_THEY_RUN ->
          node % 5 == 0 ? "3.9.0" : "4.%d.0".formatted((day + 5 + node % 11) / 20);
      case MOST_RUN_THE_LATEST_PATCH_OF_AN_OLD_LINE ->
          node % 10 < 6 ? "3.9." + day / 14 : "4.%d.0".formatted(node % 10 - 6);
      case HALF_OF_102_ARE_AFFECTED -> node < 51 ? "3.9.0" : "4.0.0";
      case ONE_CUSTOMER_HAS_A_CLUSTER_OF_24 -> node >= 120 ? "3.9.0" : "4.%d.0".formatted(node % 2);
      case EACH_OF_120_CLUSTERS_STILL_HAS_A_VULNERABLE_NODE -> node % 3 == 0 ? "3.9.0" : "4.0.0";
      case FORTY_VULNERABLE_ONES_REST_FOR_TWO_DAYS ->
          node >= 40 ? "4.0.0" : day < days - 2 ? Releases.OLDEST : Server.OFF;
      case OF_40_INSTALLATIONS_22_ARE_EXPOSED -> node < 22 ? "3.9.0" : "4.0.0";
      default -> "4.0.0";
    };
  }
}
