package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.count;
import static dev.usagetelemetry.collector.oracle.Verdict.installations;
import static dev.usagetelemetry.collector.oracle.Verdict.shares;
import static dev.usagetelemetry.collector.oracle.Verdict.text;
import static java.util.stream.Collectors.groupingBy;

import java.time.LocalDate;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Judges who uses a feature, and how often. */
final class UseChecks {

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;

  UseChecks(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
  }

  /** The users of a feature and those who report it: the most in any days that ids link. */
  private record Seen(double users, double reporting, double all) {}

  private Seen seen(List<Message> messages, String field, String among) {
    ToDoubleBiFunction<List<Message>, Predicate<Message>> counter =
        among.equals("nodes")
            ? Verdict::count
            : world.hasIds() ? Verdict::installations : Verdict::shares;
    var parts =
        messages.stream()
            .collect(groupingBy(each -> world.hasIds() ? each.period() : each.time() / Server.DAY))
            .values();
    ToDoubleFunction<Predicate<Message>> most =
        who -> parts.stream().mapToDouble(part -> counter.applyAsDouble(part, who)).max().orElse(0);
    return new Seen(
        most.applyAsDouble(each -> each.uses(field)),
        most.applyAsDouble(each -> each.value(field) != null),
        most.applyAsDouble(each -> true));
  }

  void deprecated(JsonNode feature, String page) {
    verdict.keys(feature, "feature title token removal instead among weeks periods lastUse");
    var field = text(feature, "feature");
    feature.path("weeks").forEach(week -> span(feature, week));
    feature.path("periods").forEach(period -> period(feature, period));
    verdict.require(feature.path("periods").size() == 3, "periods of", field);
    var last =
        world.days().descendingKeySet().stream()
            .filter(day -> world.on(day).stream().anyMatch(each -> each.uses(field)))
            .findFirst()
            .map(String::valueOf)
            .orElse("");
    var said = feature.path("lastUse");
    verdict.require(
        text(said, "since").compareTo(last) <= 0 && text(said, "until").compareTo(last) >= 0,
        field + " was last used on " + last,
        said);
    var at = page.indexOf("<li data-feature=\"" + field);
    verdict.require(
        last.isEmpty() || !page.substring(at, page.indexOf("</li>", at)).contains("No use seen"),
        "\"No use seen\" in spite of a use",
        field);
  }

  private List<Message> span(JsonNode feature, JsonNode span) {
    verdict.keys(
        span,
        "since until reporting users fewerThan percent notReporting days bound shortLived timeCounted");
    var messages =
        world.during(LocalDate.parse(text(span, "since")), LocalDate.parse(text(span, "until")));
    var what = text(feature, "feature") + " since " + text(span, "since");
    var truth = seen(messages, text(feature, "feature"), text(feature, "among"));
    verdict.rounded("reporting " + what, span.path("reporting"), truth.reporting, 0.5);
    verdict.rounded(
        "not reporting " + what,
        span.path("notReporting"),
        Math.rint(truth.all - truth.reporting),
        0);
    // "Most, but not all" is half a step below a total that is rounded too.
    verdict.rounded(
        "users of " + what,
        span.path("users"),
        truth.users,
        truth.reporting - truth.users < world.minGroup() ? verdict.halfStep() + 1 : 0.5);
    verdict.percent(
        "users of " + what,
        span.path("percent"),
        truth.users,
        truth.reporting,
        2 * verdict.halfStep());
    if (span.path("reporting").isNumber()) {
      verdict.fewerThan(what, span.path("users"), span.path("fewerThan"), truth.users, 0.5);
    }
    if (span.path("percent").isNumber()) {
      verdict.measure(
          "deprecated features",
          span.path("percent").asDouble() * truth.reporting / 100 - truth.users,
          truth.reporting);
    }
    return messages;
  }

  private void period(JsonNode feature, JsonNode period) {
    var field = text(feature, "feature");
    var messages = span(feature, period);
    verdict.require(
        messages.size() == world.lately(period.path("days").asInt()).size(), "the days of", period);
    if (world.hasIds()) {
      var users = installations(messages, each -> each.uses(field));
      verdict.between(
          "all users of " + field,
          period.path("users"),
          text(period, "bound").equals("exact") ? users - 2 * verdict.halfStep() : 0,
          users + verdict.halfStep());
    }
    verdict.rounded(
        "short-lived users of " + field,
        period.path("shortLived"),
        seen(messages.stream().filter(oracle.isShortLived).toList(), field, text(feature, "among"))
            .users,
        verdict.halfStep() + 1);
    var counted =
        LocalDate.parse(text(period, "since"))
            .datesUntil(world.last().plusDays(1))
            .map(
                day ->
                    world.on(day).stream()
                        .filter(each -> each.value(field) != null)
                        .mapToLong(each -> Math.min(each.countedFor(), Server.DAY))
                        .summaryStatistics())
            .mapToDouble(day -> day.getCount() < world.minGroup() ? 0 : day.getAverage())
            .average()
            .orElseThrow();
    verdict.percent(
        "the time counted of " + field, period.path("timeCounted"), counted, Server.DAY, 0);
  }

  void use(JsonNode use) {
    verdict.keys(use, "field among users percent perDay perDayAtMost fewerThan");
    var field = text(use, "field");
    rate(world.last(), field, use.path("perDay"));
    rate(world.last(), field, use.path("perDayAtMost"));
    var week = world.lately(7);
    var all = seen(week, field, text(use, "among"));
    verdict.noFalseExtreme(field, use.path("percent"), all.users, all.reporting);
    var deprecated = Oracle.find(oracle.product.path("deprecations"), "feature", field);
    if (text(deprecated, "among").equals(text(use, "among"))) {
      verdict.require(
          Stream.of("users", "percent", "fewerThan")
              .allMatch(key -> use.path(key).equals(deprecated.at("/weeks/0/" + key))),
          "two values for",
          use);
      return;
    }
    var lasting =
        seen(
            week.stream().filter(oracle.isShortLived.negate()).toList(), field, text(use, "among"));
    var misleads =
        lasting.reporting == 0
            || ((lasting.users == 0 || lasting.users == lasting.reporting)
                && all.users > 0
                && all.users < all.reporting);
    var truth = countsEverybody() || misleads || deprecated.isObject() ? all : lasting;
    // Those that have counted for less than a day may have missed a use.
    var watched =
        week.stream()
            .filter(each -> !each.isYoung() && each.value(field) != null)
            .map(each -> List.of(each.period(), (long) each.server().cluster()))
            .collect(Collectors.toSet());
    var unsure =
        world.hasIds()
            ? installations(
                week,
                each ->
                    !oracle.isShortLived.test(each)
                        && !watched.contains(
                            List.of(each.period(), (long) each.server().cluster())))
            : 0;
    var off = deprecated.isObject() ? 2 * verdict.halfStep() : verdict.halfStep();
    verdict.between(
        "users of " + field,
        use.path("users"),
        truth.users - off,
        truth.users + Math.min(unsure, truth.users) + off);
    verdict.percent(
        "users of " + field, use.path("percent"), truth.users, truth.reporting, off + unsure);
    verdict.fewerThan(
        "users of " + field, use.path("users"), use.path("fewerThan"), truth.users, 0);
  }

  private boolean countsEverybody() {
    return world.withTests() || oracle.everybody.stream().allMatch(oracle.isShortLived);
  }

  /** Its rows repeat the uses. */
  void chart(JsonNode chart, String prefix) {
    for (var row : chart.path("rows")) {
      var use = Oracle.find(oracle.product.path("uses"), "field", prefix + row.get(0).asString());
      verdict.require(
          row.valueStream()
              .skip(1)
              .toList()
              .equals(
                  Stream.of("users", "percent", "perDay", "perDayAtMost").map(use::path).toList()),
          "two values for",
          row);
    }
  }

  void unused(JsonNode tally) {
    var messages = text(tally, "field").equals("jobs") ? oracle.everybody : world.lately(7);
    for (var token : tally.path("unused")) {
      var field = text(tally, "field") + "." + token.asString();
      verdict.require(
          messages.stream().noneMatch(each -> each.uses(field)), "called unused", field);
    }
  }

  /**
   * Without ids, those that have just restarted are taken to be like the others, or else counted by
   * their starts.
   */
  void rate(LocalDate day, String field, JsonNode shown) {
    var all = world.on(day);
    var counted =
        countsEverybody() ? all : all.stream().filter(oracle.isShortLived.negate()).toList();
    var truth = counted.stream().mapToDouble(each -> each.usesADay(field)).sum();
    var digits = world.isOwnFleet() ? 0 : 0.05;
    var most = world.hasIds() ? 1 : shares(all, each -> true) / shares(counted, each -> true);
    var least = world.hasIds() || !countsEverybody() ? 1 : 0.5;
    verdict.between(
        "uses of " + field + " on " + day,
        shown,
        Math.max(
            Math.signum(count(all, each -> each.uses(field))), truth * least * (1 - digits) - 0.5),
        truth * most * (1 + digits) + 0.5);
  }
}
