package dev.usagetelemetry.collector.suppression;

import static dev.usagetelemetry.collector.suppression.RandomFleet.LAST;
import static dev.usagetelemetry.collector.suppression.RandomFleet.STATE;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.usagetelemetry.collector.suppression.RandomFleet.Report;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Counts the installations of a {@link RandomFleet} that a published figure stands for, and fails
 * if they are too few. It uses no code of the collector. A figure that it does not know fails too.
 */
final class Judge {

  private static final Pattern RANGE =
      Pattern.compile("(\\d+)(?: to (\\d+))?(?: days)?( or more)?");

  private static final Pattern SEEN_ONCE = Pattern.compile("(\\d+) of them seen on one day only");
  private static final Pattern AVERAGE =
      Pattern.compile("(\\d+) installations on a typical day, \\w+ from (\\d+)");

  private final RandomFleet fleet;
  private final int minGroup;
  private final JsonNode product;

  /** Who counts in the sums of uses. */
  private final Predicate<Report> isInUse;

  /**
   * Nobody in these fleets leaves within the last week, so the active ones report on the last day.
   */
  private final Predicate<Report> isCharted = on(LAST);

  /**
   * A judge of the figures of one run.
   *
   * @param product as figures.json has it
   */
  Judge(RandomFleet fleet, int minGroup, boolean withTests, JsonNode product) {
    this.product = product;

    this.fleet = fleet;
    this.minGroup = minGroup;
    var tests = nodes(on(LAST).and(Report::isTest));
    var hasIds = product.path("counted").asString().equals("servers");
    var keepsTests = hasIds || withTests || fleet.days().size() == 1 || tests == nodes(on(LAST));
    this.isInUse = report -> keepsTests || !report.isTest();
    if (product.path("tests").asLong(0) > 0) {
      enough("short-lived nodes", count(on(LAST).and(Report::isTest)));
    }
    var once = SEEN_ONCE.matcher(product.at("/headlines/0/words").asString(""));
    if (once.find()) {
      var number = Long.parseLong(once.group(1));
      enough("those seen once", Math.min(number, count(Report::isTest)));
      noneOrEnough("those seen again", total() - number);
    }
  }

  /** All active installations, as the headlines have them. */
  long total() {
    return product
        .path("headlines")
        .valueStream()
        .filter(each -> List.of("installations", "tests").contains(each.path("id").asString()))
        .mapToLong(each -> each.path("number").asLong(0))
        .sum();
  }

  long active() {
    return count(isCharted);
  }

  /** The most installations that any day had. */
  long mostOnADay() {
    return fleet.days().stream().mapToLong(day -> count(on(day))).max().orElse(0);
  }

  void product(long nodes) {
    trend("nodes", "nodes", LAST, nodes);
  }

  void headline(String id, long number) {
    switch (id) {
      case "installations", "installations.at_most" ->
          enough(id, Math.min(number, count(isCharted)));
      case "tests" -> enough(id, Math.min(number, count(Report::isTest)));
      case "versions.latest", "versions.unsupported", "versions.ending" -> {
        assertThat(number).as(id).isEqualTo(headline(id).path("number").asLong(-1));
        ofVersions(id);
      }
      case "versions.latest.at_most",
          "versions.unsupported.at_most",
          "versions.ending.at_most",
          "versions.affected.at_most" ->
          assertThat(number)
              .isEqualTo(headline(id.replace(".at_most", "")).path("atMost").asLong(-1));
      case "installations.fewer_than",
          "versions.latest.fewer_than",
          "versions.unsupported.fewer_than",
          "versions.ending.fewer_than",
          "versions.affected.fewer_than" ->
          limit(number);
      case "versions.affected" ->
          enough(id, count(running(ExposureOutputs.VERSIONS.getOrDefault("affected", List.of()))));
      case "versions.age" -> enough(id, count(isCharted));
      default -> fail("unknown headline " + id);
    }
  }

  /**
   * A limit does not follow a hidden group. Only clients, which no id links to a cluster, lift it.
   */
  void limit(long number) {
    var limits = new HashSet<>(Set.of((long) minGroup));
    if (nodes(report -> report.has(STATE, "Client")) > 0) {
      // The total of a share is all that are active, or a rounded number of those who report.
      limits.addAll(
          List.of(all() + 1, all() - minGroup / 2 + 1, (number - 1) / minGroup * minGroup + 1));
      product.findValues("reporting").forEach(total -> limits.add(total.asLong(0) + 1));
    }
    assertThat(limits).as("the limits that follow from a total").contains(number);
  }

  private JsonNode headline(String id) {
    return product
        .path("headlines")
        .valueStream()
        .filter(each -> each.path("id").asString().equals(id))
        .findAny()
        .orElseThrow();
  }

  /** A headline about versions. Its words name the latest ones. */
  private void ofVersions(String id) {
    var headline = headline(id);

    var who =
        version(
            switch (id) {
              case "versions.latest" ->
                  RandomFleet.VERSIONS.stream()
                      .filter(headline.path("words").asString()::contains)
                      .toList();
              case "versions.unsupported" -> RandomFleet.VERSIONS.subList(0, 1);
              default -> RandomFleet.VERSIONS;
            });
    share(
        id,
        headline.path("number").asLong(),
        headline.path("atMost").asLong(0),
        part(LAST, who, countsNodes(), exactVersions()));
  }

  void trend(String chart, String series, LocalDate day, long number) {
    var what = chart + " " + series + " on " + day;
    switch (chart) {
      case "nodes" -> exactly(what, number, on(day));
      case "versions" -> {
        var who = on(day).and(among("version", series, versionsOn(day).keySet()));
        enough(what, Math.min(number, count(who)));
        fieldTrend("version", series, day, number);
      }
      case "installations" -> enough(what, Math.min(number, count(on(day))));
      case "installations.weeks" ->
          enough(what, Math.min(number, count(during(day, day.plusWeeks(1)))));
      case "installations.months" ->
          enough(what, Math.min(number, count(during(day, day.plusMonths(1)))));
      case "daily:deliveries", "daily:backups", "sum:queues.count" ->
          sum(chart.substring(chart.indexOf(':') + 1), number, on(day).and(isInUse));
      case "daily:logins" -> sum("logins." + series, number, on(day).and(isInUse));
      case "advisories.spread" ->
          percentOfALine(
              what,
              number,
              day,
              version(
                  ExposureOutputs.VERSIONS.get(
                      series + (series.endsWith("1") ? " critical" : " low"))));
      default -> fail("unknown chart " + chart);
    }
  }

  /**
   * Those with one of some versions. The count is exact only if whole bars show it, or if nobody is
   * left. Beside a small rest, it is the same whatever the size of that rest.
   */
  void exposed(List<String> versions, long number, long whole) {
    if (number > 0) {
      var who = running(versions);
      enough("those that run " + versions, Math.min(number, count(who)));
      var rest =
          isCharted
              .and(who.negate())
              .and(whole == all() ? _ -> true : version(ExposureOutputs.VERSIONS.get("affected")));
      var exact = exactVersions();
      var areBars =
          !exact.isEmpty()
              && exact.stream()
                  .map(bar -> isCharted.and(among("version", bar, exact)))
                  .allMatch(bar -> nodes(bar.and(who)) == 0 || nodes(bar.and(who.negate())) == 0);
      // It may have to absorb those without a version, if they are a few installations.
      var unknown = running(List.of("absent"));
      var absorbs =
          countsNodes()
              && count(unknown) < minGroup
              && nodes(unknown) >= minGroup
              && (number + minGroup / 2 - 1) % minGroup == 0;
      assertThat(areBars || absorbs || isRounded(number, whole, rest))
          .as("%d of %d that run %s are rounded", number, whole, versions)
          .isTrue();
    }
  }

  /** Some of a whole that is shown, beside a rest. */
  private boolean isRounded(long number, long whole, Predicate<Report> rest) {
    // Beside the many nodes of a small rest, it is a lower bound: whole steps below the least that
    // the whole can be.
    var isBound =
        nodes(rest) > 0
            && count(rest) < 2L * minGroup
            && LongStream.of(1, 1 - minGroup / 2, 2 + minGroup / 2)
                .anyMatch(least -> (whole + least - number) % minGroup == 0);
    return number % minGroup == 0
        || number == whole - minGroup / 2
        || (number == whole && nodes(rest) == 0)
        || (isBound && countsNodes());
  }

  /** Some of the installations or nodes of some days, of which a reader sees a whole. */
  void rounded(
      String what,
      long number,
      long whole,
      Predicate<Report> who,
      Predicate<Report> ofWhole,
      LocalDate first,
      LocalDate last) {
    if (number > 0) {
      var days = during(first, last.plusDays(1));
      enough(what, Math.min(number, count(days.and(who))));
      var some = fleet.reports().stream().filter(days.and(who)).map(Report::node).collect(toSet());
      assertThat(
              isRounded(number, whole, days.and(ofWhole).and(each -> !some.contains(each.node()))))
          .as("%s is rounded: %d of %d", what, number, whole)
          .isTrue();
    }
  }

  int minGroup() {
    return minGroup;
  }

  private static Predicate<Report> running(List<String> versions) {
    return on(LAST).and(version(versions));
  }

  private static Predicate<Report> version(List<String> versions) {
    return report ->
        versions.contains(String.valueOf(report.values().getOrDefault("version", "absent")));
  }

  /** "Other" has those who are in none of the groups beside it. */
  private static Predicate<Report> among(String field, String value, Set<String> beside) {
    return value.equals("other")
        ? beside.stream()
            .filter(each -> !each.equals("other"))
            .map(each -> having(field, each))
            .reduce(_ -> false, Predicate::or)
            .negate()
        : having(field, value);
  }

  /** A point on the curve of a release. */
  void spread(String version, long days, long percent) {
    var day = RandomFleet.released(version).plusDays(days);
    percentOfALine(version + " on " + day, percent, day, having("version", version));
  }

  /** The percentage is that of a rounded count, which is at most one smallest group off. */
  private void percentOfALine(String what, long percent, LocalDate day, Predicate<Report> who) {
    var truth = nodes(on(day).and(who));
    var all = nodes(on(day));
    noneOrEnough(what, on(day).and(who));
    var rounded =
        LongStream.rangeClosed(Math.max(0, truth - minGroup), truth + minGroup)
            .filter(count ->
                count % minGroup == 0 || isBlurred(all - count) || (count == all && truth == all));
    assertThat(rounded.map(count -> wholePercent(count, all)).toArray()).as(what).contains(percent);
  }

  void group(String field, String value, long nodes) {
    var what = field + " " + value;
    var members = isCharted.and(among(field, value, bars(field).keySet()));
    if (List.of("clients", "jobs").contains(field)) {
      if (nodes > 0) {
        enough(what, Math.min(nodes, count(members)));
      }
    } else {
      var bars = field.equals("components") ? Map.of(value, nodes) : bars(field);
      bar(what, nodes, this::nodes, members, bars, field);
    }
  }

  /**
   * A bar is exact and leaves no small group. Or its chart says that it is approximate, and then
   * what the bars leave of the total does not follow a small group.
   */
  private void bar(
      String what,
      long number,
      ToLongFunction<Predicate<Report>> size,
      Predicate<Report> who,
      Map<String, Long> bars,
      String chart) {
    var day = LAST;
    var rest = size.applyAsLong(on(day)) - bars.values().stream().mapToLong(Long::longValue).sum();
    var isSmallRest =
        count(on(day).and(who.negate())) < minGroup && nodes(on(day).and(who.negate())) > 0;
    if (!isApproximate(chart)) {
      assertThat(number).as(what).isEqualTo(size.applyAsLong(who));
      enough(what, count(who));
      assertThat(
              countsInstallations(chart)
                  || nodes(isCharted) == active()
                  || nodes(who) == nodes(isCharted))
          .as("%s has exact nodes beside clusters", what)
          .isTrue();
      noneOrEnough("all but " + what, on(day).and(who.negate()));
      return;
    }
    enough(what, Math.min(number, count(who)));
    var areRounded = bars.values().stream().allMatch(each -> each % minGroup == 0);
    assertThat(
            areRounded
                || bars.containsValue((long) minGroup)
                || isBlurred(rest)
                || (rest == 0 && !isSmallRest))
        .as("%s leaves %d beside %s", what, rest, bars)
        .isTrue();
  }

  /**
   * Returns whether a rest is a multiple of half a smallest group, which says nothing about its
   * size.
   */
  private boolean isBlurred(long rest) {
    return rest > 0 && (2 * rest % minGroup == 0 || (2 * rest + 1) % minGroup == 0);
  }

  boolean isApproximate(String chart) {
    return chart(chart).path("words").asString("").contains("approximate");
  }

  /**
   * Returns the versions whose exact size a reader knows in the unit of the risks. A blurred one is
   * known only with "other".
   */
  private Set<String> exactVersions() {
    if (countsNodes() || !countsInstallations("version")) {
      return Set.of();
    }
    var bars = bars("version");
    var exact = new HashSet<>(bars.keySet());
    if (isApproximate("version")) {
      exact.remove(
          bars.keySet().stream()
              .filter(bar -> bars.get(bar) != count(isCharted.and(having("version", bar))))
              .findAny()
              .orElse(Collections.min(bars.keySet(), Comparator.comparing(bars::get))));
      exact.add("other");
    }
    return Set.copyOf(exact);
  }

  boolean countsInstallations(String chart) {
    return !chart(chart).path("installations").isEmpty();
  }

  void installations(String field, String value, long installations) {
    var members = isCharted.and(among(field, value, bars(field).keySet()));
    bar(
        "installations of " + field + " " + value,
        installations,
        this::count,
        members,
        bars(field),
        field);
  }

  void cross(String field, String value, String by, String byValue, long nodes) {
    var truth = count(isCharted.and(having(field, value)).and(having(by, byValue)));
    enough(String.join(" ", field, value, by, byValue), Math.min(nodes, truth));
  }

  /**
   * Their number follows neither from that of the others, nor from that of those who lack the
   * field.
   */
  void users(String field, long users) {
    var who = isCharted.and(report -> report.number(field) > 0);
    if (users > 0) {
      enough("users of " + field, Math.min(users, count(who)));
      var reporting = isCharted.and(report -> report.value(field) != null);
      var wholes =
          nodes(reporting) == nodes(isCharted)
              ? LongStream.of(all())
              : LongStream.of(
                  all() - minGroup / 2, Math.round((double) users / minGroup + 0.25) * minGroup);
      assertThat(wholes.anyMatch(whole -> isRounded(users, whole, reporting.and(who.negate()))))
          .as("%d users of %s are rounded", users, field)
          .isTrue();
    }
  }

  /** The bound is true, and follows from the rounded number of users alone. */
  void lowerBoundOfUsers(String field, long bound) {
    var rounded =
        product
            .path("uses")
            .valueStream()
            .filter(use -> use.path("field").asString().equals(field))
            .findAny()
            .orElseThrow()
            .path("users")
            .asLong();
    var who = isCharted.and(report -> report.number(field) > 0);
    assertThat(bound).as("at least the users of %s", field).isLessThanOrEqualTo(nodes(who));
    if (bound != rounded && bound != minGroup) {
      // Rounding moves the users by half a step, and the total that they are taken from by another.
      long down = minGroup / 2;
      long up = (minGroup - 1L) / 2;
      assertThat(rounded - bound)
          .as("%d users of %s, rounded", bound, field)
          .isIn(down, up, down + up, 2 * up);
    }
  }

  /** Nobody is known to have a property on some days. */
  void nobody(String what, Predicate<Report> who, LocalDate first, LocalDate last) {
    assertThat(nodes(during(first, last.plusDays(1)).and(who))).as(what).isZero();
  }

  /** All that are active, in the unit of the shares. */
  long all() {
    return countsNodes() ? product.path("nodes").asLong() : total();
  }

  private boolean countsNodes() {
    return product.at("/deprecations/0/among").asString().equals("nodes");
  }

  void usesPerDay(String field, long uses, boolean isUpperEnd) {
    sum(field, uses, on(LAST).and(isInUse).and(report -> !isUpperEnd || isCoarse(report)));
  }

  /** What a total is summed over. */
  enum Over {
    NODES,
    /** The upper end differs from the lower one by the coarse nodes. */
    COARSE_NODES,
    INSTALLATIONS
  }

  void total(String field, String version, Over over, long total) {
    Predicate<Report> contributes = report -> over != Over.COARSE_NODES || isCoarse(report);
    sum(version.isEmpty() ? field : field + "/" + version, total, isCharted.and(contributes));
  }

  void change(String sentence) {
    var words = sentence.replaceAll("(?<=\\d),(?=\\d{3})", "");

    var average = AVERAGE.matcher(words);
    if (average.matches()) {
      enough(words, Math.min(Long.parseLong(average.group(1)), Long.parseLong(average.group(2))));
    } else {
      fail("unknown sentence: " + words);
    }
  }

  /** The mere name of a value tells that somebody has it. */
  void names(String output, String field, List<String> values) {
    for (var value : values) {
      if (output.contains(value)) {
        var largest =
            fleet.days().stream().mapToLong(day -> count(on(day).and(having(field, value)))).max();
        enough("the name " + value, largest.orElse(0));
      }
    }
  }

  /**
   * Some of the nodes or installations of a day.
   *
   * @param bars of a chart of versions that a reader has
   */
  private Part part(LocalDate day, Predicate<Report> who, boolean inNodes, Set<String> bars) {
    ToLongFunction<Predicate<Report>> size =
        which -> inNodes ? nodes(on(day).and(which)) : count(on(day).and(which));
    Predicate<Report> inWholeBar = _ -> false;
    for (var bar : bars) {
      var members = among("version", bar, bars);
      if (nodes(on(day).and(members).and(who)) == 0
          || nodes(on(day).and(members).and(who.negate())) == 0) {
        inWholeBar = inWholeBar.or(members);
      }
    }
    var open = inWholeBar.negate();
    return new Part(
        count(on(day).and(who)),
        size.applyAsLong(who),
        size.applyAsLong(_ -> true),
        size.applyAsLong(who.negate().and(version(List.of("absent")))),
        size.applyAsLong(who.and(open)),
        size.applyAsLong(open),
        Stream.of(
                who.negate(),
                who.and(open),
                who.negate().and(open),
                who.negate().and(version(List.of("absent"))))
            .anyMatch(
                few -> count(on(day).and(few)) < minGroup && size.applyAsLong(few) >= minGroup));
  }

  private void share(String what, long percent, long atMost, Part part) {
    if (percent > 0) {
      enough(what, part.installations());
    }
    part.judge(what, percent, atMost, minGroup);
  }

  static long wholePercent(long part, long all) {
    return part == 0 ? 0 : part >= all ? 100 : Math.clamp(Math.round(100.0 * part / all), 1, 99);
  }

  /** The installations of each value in a chart of the last day, or else its nodes. */
  Map<String, Long> bars(String field) {
    var bars = new HashMap<String, Long>();
    var rows = chart(field).path("rows");
    for (var at = 0; at < rows.size(); at++) {
      var count =
          countsInstallations(field)
              ? chart(field).path("installations").get(at)
              : rows.get(at).get(1);
      if (count.isNumber()) {
        bars.put(rows.get(at).get(0).asString(), count.asLong());
      }
    }
    return bars;
  }

  /** A day in the chart of versions over time. */
  Map<String, Long> versionsOn(LocalDate day) {
    var chart = chart("versions");
    var groups = new HashMap<String, Long>();
    for (var row : chart.path("rows")) {
      for (var at = 1; at < row.size(); at++) {
        if (row.get(0).asString().equals(day.toString()) && row.get(at).isNumber()) {
          groups.put(chart.path("columns").get(at).asString(), row.get(at).asLong());
        }
      }
    }
    return groups;
  }

  private JsonNode chart(String id) {
    return product
        .path("charts")
        .valueStream()
        .filter(chart -> chart.path("id").asString().equals(id))
        .findAny()
        .orElse(product.path("no such chart"));
  }

  /** A point in the trend of a field. */
  void fieldTrend(String field, String series, LocalDate day, long nodes) {
    Predicate<Report> who =
        List.of("jobs", "logins").contains(field)
            ? report -> report.number(field + "." + series) > 0
            : having(field, series);
    var rest = on(day).and(who.negate());
    if (nodes > 0 && count(rest) < minGroup && isBlurred(nodes(on(day)) - nodes)) {
      enough(field + " " + series + " on " + day, Math.min(nodes, count(on(day).and(who))));
      return;
    }
    rounded(
        field + " " + series + " on " + day,
        nodes,
        nodes(on(day)),
        who,
        _ -> !series.equals("other"),
        day,
        day);
  }

  private void sum(String field, long sum, Predicate<Report> among) {
    enough("the sum of " + field, count(among.and(report -> sum == 0 || report.number(field) > 0)));
  }

  private static boolean isCoarse(Report report) {
    return !report.values().containsKey("environment.javaVersion");
  }

  /** Any node may be in "other". */
  private static Predicate<Report> having(String field, String value) {
    var range = RANGE.matcher(value);
    var isRange = range.matches();
    return report -> {
      if (field.equals("clients")) {
        return report.number("clients/" + value) > 0;
      }
      if (field.equals("jobs")) {
        return report.number("jobs." + value) > 0;
      } else if (field.equals("components")) {
        return report.values().containsKey("components/" + value);
      } else if (field.equals("version") && value.endsWith(".x")) {
        return report.values().get(field) instanceof String version
            && RandomFleet.line(version).equals(value);
      }
      var actual = field.equals("gossip") ? report.members().size() : report.value(field);
      if (value.equals("other") || value.endsWith(" or other")) {
        return true;
      }
      return switch (actual) {
        case null -> value.equals("absent");
        case Integer number when isRange -> {
          var to = range.group(range.group(2) == null ? 1 : 2);
          yield number >= Integer.parseInt(range.group(1))
              && (range.group(3) != null || number <= Integer.parseInt(to));
        }
        case Boolean flag -> value.equals(flag ? "yes" : "no");
        default -> value.equals(actual);
      };
    };
  }

  private static Predicate<Report> on(LocalDate day) {
    return report -> report.day().equals(day);
  }

  private static Predicate<Report> since(LocalDate day) {
    return report -> !report.day().isBefore(day);
  }

  private static Predicate<Report> during(LocalDate first, LocalDate end) {
    return since(first).and(since(end).negate());
  }

  /** The installations that have such a node. Clients are none, even if they list each other. */
  private long count(Predicate<Report> which) {
    return fleet.reports().stream()
        .filter(which.and(report -> !report.has(STATE, "Client")))
        .mapToInt(report -> report.members().getFirst())
        .distinct()
        .count();
  }

  private long nodes(Predicate<Report> which) {
    return fleet.reports().stream().filter(which).mapToInt(Report::node).distinct().count();
  }

  private void exactly(String what, long published, Predicate<Report> who) {
    assertThat(published).as(what).isEqualTo(nodes(who));
    enough(what, count(who));
  }

  private void noneOrEnough(String what, Predicate<Report> who) {
    if (nodes(who) > 0) {
      enough(what, count(who));
    }
  }

  private void noneOrEnough(String what, long nodes) {
    if (nodes != 0) {
      enough(what, nodes);
    }
  }

  private void enough(String what, long nodes) {
    assertThat(nodes).as("installations of %s", what).isGreaterThanOrEqualTo(minGroup);
  }
}
