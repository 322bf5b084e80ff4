package dev.usagetelemetry.collector.it;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.JobMq;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A fleet of JobMQ whose every value is known: 300 installations, of which each fifth is a cluster
 * of three. A third of them upgrade to 3.0.0 in the middle of the month, and eight clusters stay
 * halfway.
 */
record KnownFleet(List<Node> reports) {

  static final LocalDate FIRST = JobMq.TODAY.minusDays(33);
  static final LocalDate LAST = JobMq.TODAY.minusDays(1);
  static final Map<String, LocalDate> RELEASED =
      Map.of(
          "1.0.0",
          FIRST.minusDays(900),
          "2.0.0",
          FIRST.minusDays(100),
          "2.1.0",
          FIRST.minusDays(50),
          "3.0.0",
          FIRST.plusDays(15));

  /** What a node reported on a day. */
  record Node(LocalDate day, int installation, int number, int size) {

    Map<String, Object> values() {
      return Map.of(
          "version",
          version(),
          "uptime",
          30,
          "gossip",
          size,
          "environment.javaVersion",
          installation % 60 == 1 ? 8 : installation % 4 == 0 ? 21 : 17,
          "configuration.webSocketTls",
          installation % 7 < 3 ? "yes" : "no",
          "queues.count",
          size == 1 ? 3 : 7,
          "backups",
          installation % 2 * 2,
          "jobs.Running",
          installation % 4 == 1 ? 3 : 0);
    }

    private String version() {
      var staysHalfway = installation < 120 && number > 0;
      if (installation % 3 == 0 && !staysHalfway && !day.isBefore(RELEASED.get("3.0.0"))) {
        return "3.0.0";
      }
      return installation % 50 == 1 ? "1.0.0" : installation % 2 == 0 ? "2.0.0" : "2.1.0";
    }

    String message() {
      var values = values();
      return """
      {"version": "%s", "uptime": "30.00:00:00", "countedFor": "1.00:00:00",
       "cluster": {"nodeId": "%s"}, "gossip": {%s}, "environment": {"javaVersion": %s},
       "configuration": {"webSocketTls": %s}, "queues": {"count": %s}, "backups": %s,
       "jobs": {"Running": %s}}
      """
          .formatted(
              values.get("version"),
              id(number),
              IntStream.range(0, size)
                  .mapToObj(each -> "\"" + id(each) + "\": \"Alive\"")
                  .collect(joining(",")),
              values.get("environment.javaVersion"),
              values.get("configuration.webSocketTls").equals("yes"),
              values.get("queues.count"),
              values.get("backups"),
              values.get("jobs.Running"));
    }

    private String id(int node) {
      return "%08d-0000-8000-8000-%012d".formatted(installation + 1, node);
    }
  }

  static KnownFleet ordinary() {
    return withFirstClusterOf(3);
  }

  static KnownFleet withFirstClusterOf(int nodes) {
    var reports = new ArrayList<Node>();
    for (var day : FIRST.datesUntil(JobMq.TODAY).toList()) {
      for (var installation = 0; installation < 300; installation++) {
        var size = installation == 0 ? nodes : installation % 5 == 0 ? 3 : 1;
        for (var number = 0; number < size; number++) {
          reports.add(new Node(day, installation, number, size));
        }
      }
    }
    return new KnownFleet(reports);
  }

  /** Returns the fleet after two days without a message, and a day with one of an old version. */
  KnownFleet afterAnOutage() {
    return new KnownFleet(
        reports.stream()
            .filter(node ->
                ChronoUnit.DAYS.between(node.day, LAST) > 2
                    || (node.day.equals(LAST) && node.installation == 1))
            .toList());
  }

  List<Node> during(LocalDate from, LocalDate to) {
    return reports.stream()
        .filter(node -> !node.day.isBefore(from) && !node.day.isAfter(to))
        .toList();
  }

  /** Returns each node once. No node changes in the last week. */
  List<Node> active() {
    return during(LAST.minusDays(6), LAST.minusDays(6));
  }

  static long installations(List<Node> nodes, Predicate<Node> which) {
    return nodes.stream().filter(which).map(Node::installation).distinct().count();
  }

  void storeIn(JobMq product) throws Exception {
    for (var day : reports.stream().map(Node::day).distinct().toList()) {
      product.store(day, during(day, day).stream().map(Node::message).toList());
    }
  }
}
