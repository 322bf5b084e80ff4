package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.count;
import static dev.usagetelemetry.collector.oracle.Verdict.installations;
import static dev.usagetelemetry.collector.oracle.Verdict.number;
import static dev.usagetelemetry.collector.oracle.Verdict.text;

import java.time.LocalDate;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Judges the sentences that claim a change. */
final class ChangeChecks {

  private static final Pattern SHARE =
      Pattern.compile(
          "(.*): (\\d+)(?: to (\\d+))?% of the nodes on \\S+, (?:up|down) from (\\d+)(?: to (\\d+))?%");
  private static final Pattern TYPICAL =
      Pattern.compile("([\\d,]+) installations on a typical day, (?:up|down) from ([\\d,]+)");
  private static final Pattern FALLEN =
      Pattern.compile(
          "World(?: (\\S+))?: ([\\d,]+) nodes? on (\\S+), after ([\\d,]+) (?:a week before|on (\\S+))");

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;

  ChangeChecks(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
  }

  void sentence(JsonNode sentence) {

    var share = SHARE.matcher(sentence.asString());
    var typical = TYPICAL.matcher(sentence.asString());
    if (share.matches()) {
      verdict.require(world.hidesNothing(), "a field's change on a public page", sentence);
      var before =
          IntStream.of(28, 35, 30)
              .mapToObj(ago -> world.on(world.last().minusDays(ago)))
              .filter(day -> !day.isEmpty())
              .findFirst()
              .orElseThrow();
      share(share.group(1), share.group(2), share.group(3), oracle.everybody);
      share(share.group(1), share.group(4), share.group(5), before);
    } else if (typical.matches()) {
      typical(world.last(), number(typical.group(1)));
      typical(world.last().minusDays(30), number(typical.group(2)));
    } else {
      verdict.unknown(sentence);
    }
  }

  private void share(String group, String percent, @Nullable String atMost, List<Message> nodes) {
    for (var chart : oracle.product.path("charts")) {
      var field = text(chart, "id");
      var title = field.equals("version") ? "Version " : text(chart, "title") + " ";
      if (text(chart, "kind").equals("BARS") && group.startsWith(title)) {
        var who = Message.inGroup(field, group.substring(title.length()));
        verdict.share(
            group,
            number(percent),
            atMost == null ? chart.path("no range") : number(atMost),
            Range.exactly(count(nodes, who)),
            Range.exactly(nodes.size()));
        verdict.enough(group, number(percent), world.seeming(nodes, who));
        return;
      }
    }
    verdict.unknown(group);
  }

  /** It is one of that week's figures in the chart. */
  private void typical(LocalDate until, JsonNode installations) {
    var week = until.minusDays(6).datesUntil(until.plusDays(1)).map(String::valueOf).toList();
    verdict.require(
        oracle
            .chart("installations")
            .path("rows")
            .valueStream()
            .anyMatch(row ->
                week.contains(row.get(0).asString())
                    && row.get(1).asLong(0) == installations.asLong()),
        "a typical day until " + until,
        installations);
  }

  /** A product that has lost nearly all its installations raises one, however few are left. */
  void alerts(List<String> lines) {
    lines.forEach(this::alert);
    var before =
        Verdict.installations(world.on(world.last().minusDays(7)), each -> !each.isYoung());
    if (Published.OTHER_JAR.isEmpty()
        && before >= 5 * world.minGroup() + 50
        && oracle.everybody.size() < before / 10) {
      verdict.require(
          lines.stream().anyMatch(line -> line.startsWith("World: ")),
          "an alert is missing",
          lines);
    }
  }

  /** Its numbers are at least the servers that were up for a day, and at most all reports. */
  private void alert(String line) {
    var fallen = FALLEN.matcher(line);
    if (!fallen.matches()) {
      verdict.require(
          line.equals("World: no node has reported since " + world.lastShown()),
          "a false alert",
          line);
      return;
    }
    var day = LocalDate.parse(fallen.group(3));
    var earlier = fallen.group(5) == null ? day.minusWeeks(1) : LocalDate.parse(fallen.group(5));
    Predicate<Message> who =
        each -> fallen.group(1) == null || each.version().equals(fallen.group(1));
    Predicate<Message> isOld = who.and(each -> !each.isYoung());
    verdict.between(line, number(fallen.group(2)), servers(day, isOld), count(world.on(day), who));
    verdict.between(
        line, number(fallen.group(4)), servers(earlier, isOld), count(world.on(earlier), who));
    var counts = who.and(each -> world.withTests() || !oracle.isShortLived.test(each));
    verdict.require(
        servers(day, counts)
            <= (fallen.group(1) == null ? 0.8 : 0.2) * servers(earlier, counts)
                + (world.hasIds() ? 0 : Math.sqrt(servers(earlier, counts))),
        "a false alert",
        line);
  }

  private double servers(LocalDate day, Predicate<Message> who) {
    return (double)
        world.on(day).stream().filter(who).map(each -> each.server().number()).distinct().count();
  }
}
