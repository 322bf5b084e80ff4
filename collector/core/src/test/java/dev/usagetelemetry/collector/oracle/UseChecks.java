package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.count;
import static dev.usagetelemetry.collector.oracle.Verdict.installations;
import static dev.usagetelemetry.collector.oracle.Verdict.shares;
import static dev.usagetelemetry.collector.oracle.Verdict.text;
import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.collector.oracle.Active.Unit;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.MissingNode;

/** Judges who uses a feature, and how often. */
final class UseChecks {

  private static final Pattern AT_LEAST = Pattern.compile("at least ([\\d.]+)%");

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;

  UseChecks(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
  }

  /**
   * Those of whom any message is of some kind, the short-lived ones with their busiest day. If ids
   * do not link all days, a figure may be as low as those of a single day.
   */
  private Range atATime(List<Message> messages, Unit unit, Predicate<Message> who) {
    ToDoubleFunction<List<Message>> real =
        some ->
            unit == Unit.NODES
                ? some.stream().filter(who).map(each -> each.server().number()).distinct().count()
                : installations(some, who);
    var truth =
        real.applyAsDouble(messages.stream().filter(oracle.isShortLived.negate()).toList())
            + busiest(messages.stream().filter(oracle.isShortLived).toList(), real);
    if (world.hasIds()) {
      var clocks = installations(messages, who.and(Message::hasWrongClock));
      var least = haveTheSameIds(messages) ? truth : busiest(messages, real);
      return new Range(least - clocks, truth, truth + 3 * clocks);
    }
    ToDoubleBiFunction<List<Message>, Predicate<Message>> starts =
        unit == Unit.NODES ? Verdict::count : Verdict::shares;
    var most = busiest(messages, day -> starts.applyAsDouble(day, who));
    // Restarts may make a day seem to have more than are active, and all its figures too high.
    var all = busiest(messages, day -> starts.applyAsDouble(day, _ -> true));
    return new Range(
        Math.max(Math.min(1, most), most * Math.min(1, oracle.active.all(unit).least() / all)),
        truth,
        Math.max(Math.signum(most), most));
  }

  /**
   * The same, but the last 7 days are of the active installations: they have the same short-lived
   * ones as the bars, and the same total. A longer period has at least as many.
   */
  private Range having(List<Message> messages, Unit unit, Predicate<Message> who) {
    var range = atATime(messages, unit, who);
    var week = world.lately(7);
    if (week.isEmpty()
        || messages.size() < week.size()
        || !messages.contains(week.getFirst())
        || !messages.contains(week.getLast())) {
      return range;
    }
    var least = range.least();
    var most = range.most();
    if (world.hasIds()) {
      var shortLived = week.stream().filter(oracle.isShortLived).toList();
      var onBusiestDay = busiest(shortLived, day -> installations(day, who));
      var onLastDay = installations(world.on(world.last()), oracle.isShortLived.and(who));
      least -= messages.size() == week.size() ? onBusiestDay - onLastDay : 0;
      if (!haveTheSameIds(week)) {
        // Lasting users with old ids cannot be added to short-lived users with new ids.
        var lasting = week.stream().filter(oracle.isShortLived.negate()).toList();
        var larger = Math.max(busiest(lasting, day -> installations(day, who)), onLastDay);
        least = Math.min(least, larger);
      }
      most +=
          Math.min(
              installations(shortLived, who) - onBusiestDay,
              oracle.active.tests(unit, _ -> true).most());
    }
    var all = atATime(week, unit, _ -> true);
    var total = oracle.active.all(unit);
    // Where ids do not link the week, the counts are scaled to the total of the figures.
    var factor =
        oracle.active.isLinked ? 1 : Math.max(1, oracle.total(unit) / Math.max(1, all.least()));
    return new Range(
        Math.max(0, least), range.truth(), Math.min(most * factor, Math.max(most, total.most())));
  }

  /** Returns whether all messages are from one period of 90 days, within which ids last. */
  private static boolean haveTheSameIds(List<Message> messages) {
    return messages.stream().map(each -> each.time() / Server.DAY / 90).distinct().count() == 1;
  }

  private static double busiest(List<Message> messages, ToDoubleFunction<List<Message>> count) {
    return messages.stream().collect(groupingBy(Message::day)).values().stream()
        .mapToDouble(count)
        .max()
        .orElse(0);
  }

  void deprecated(JsonNode feature, String page) {
    verdict.keys(feature, "feature title token removal instead among weeks periods lastUse");
    var field = text(feature, "feature");
    feature.path("weeks").forEach(week -> span(field, week));
    feature.path("periods").forEach(period -> period(field, period));
    verdict.require(feature.path("periods").size() == 3, "periods of", field);
    var last =
        world.days().descendingKeySet().stream()
            .filter(day -> world.on(day).stream().anyMatch(each -> each.uses(field)))
            .findFirst();
    var lastDay = last.map(String::valueOf).orElse("");
    var said = feature.path("lastUse");
    verdict.require(
        text(said, "since").compareTo(lastDay) <= 0 && text(said, "until").compareTo(lastDay) >= 0,
        field + " was last used on " + lastDay,
        said);
    if (last.isPresent() && said.path("since").equals(said.path("until"))) {
      verdict.enough(
          "the day of the last use",
          LongNode.valueOf(1),
          world.seeming(world.on(last.get()), each -> each.uses(field)));
    }
    var at = page.indexOf("<li data-feature=\"" + field);
    var bound = AT_LEAST.matcher(page).region(at, page.indexOf("class=\"trend\"", at));
    if (bound.find()) {
      lowerBound(
          field, MissingNode.getInstance(), DoubleNode.valueOf(Double.parseDouble(bound.group(1))));
    }
    verdict.require(
        last.isEmpty() || !page.substring(at, page.indexOf("</li>", at)).contains("No use seen"),
        "\"No use seen\" in spite of a use",
        field);
  }

  private List<Message> span(String field, JsonNode span) {
    verdict.keys(
        span,
        "since until reporting users fewerThan percent percentAtMost notReporting days bound shortLived timeCounted");
    var messages =
        world.during(LocalDate.parse(text(span, "since")), LocalDate.parse(text(span, "until")));
    var what = field + " since " + text(span, "since");
    var all = having(messages, oracle.unit, _ -> true);
    var reporting = having(messages, oracle.unit, each -> each.value(field) != null);
    verdict.rounded("reporting " + what, span.path("reporting"), orLowerBound(reporting), 1);
    verdict.rounded(
        "not reporting " + what,
        span.path("notReporting"),
        new Range(Math.max(0, all.least() - reporting.most()), 0, all.most() - reporting.least()),
        1);
    if (span.path("reporting").isNumber()) {
      users(what, span, messages, field);
    }
    return messages;
  }

  /** Beside a hidden group with many nodes, a count of nodes is a lower bound. */
  private Range orLowerBound(Range count) {
    return oracle.unit == Unit.NODES && !world.hidesNothing()
        ? new Range(Math.signum(count.least()), count.truth(), count.most())
        : count;
  }

  private void users(String what, JsonNode figure, List<Message> messages, String field) {
    var users = having(messages, oracle.unit, each -> each.uses(field));
    var reporting = having(messages, oracle.unit, each -> each.value(field) != null);
    var installations = having(messages, Unit.INSTALLATIONS, each -> each.uses(field));
    // "Most, but not all" is half a step below a total that is rounded too.
    verdict.rounded(
        "users of " + what,
        figure.path("users"),
        orLowerBound(users),
        reporting.least() - users.most() < world.minGroup() ? 2 : 1);
    verdict.share(
        "users of " + what, figure.path("percent"), figure.path("percentAtMost"), users, reporting);
    verdict.enough("users of " + what, figure.path("users"), installations.most());
    // If only short-lived installations outside the total had a use, or if a day is thin, the
    // number is unknown, and never 0.
    var isUnknown = figure.path("users").isNull() && !figure.path("fewerThan").isNumber();
    if (!isUnknown
        || installations.least() > 0
        || (installations.truth() == 0 && !oracle.hasThinDay(messages))) {
      verdict.fewerThan(
          "users of " + what,
          figure.path("users"),
          figure.path("fewerThan"),
          installations,
          oracle.mayBeUnlinked());
    }
    verdict.require(
        figure.path("users").asInt(1) > 0 || installations.truth() == 0,
        "nobody in spite of a use",
        what);
    if (figure.path("percent").isNumber()
        && figure.path("days").asInt(0) == 7
        && reporting.truth() >= 10) {
      var truth = 100 * users.truth() / reporting.truth();
      var from = figure.path("percent").asDouble();
      oracle.measure(
          "users in points",
          Math.max(0, Math.max(from - truth, truth - figure.path("percentAtMost").asDouble(from))));
    }
  }

  private void period(String field, JsonNode period) {
    var messages = span(field, period);
    verdict.require(
        messages.size() == world.lately(period.path("days").asInt()).size(), "the days of", period);
    var users = having(messages, oracle.unit, each -> each.uses(field));
    var bound = text(period, "bound");
    verdict.require(
        world.hidesNothing() || period.path("users").asInt(0) == 0 || bound.startsWith("rounded"),
        "a rounded number is called",
        bound);
    if (world.hasIds() && !bound.endsWith("lower")) {
      verdict.between(
          "all users of " + field,
          period.path("users"),
          installations(messages, each -> each.uses(field) && !each.hasWrongClock())
              - 2 * verdict.halfStep()
              - 1,
          users.most() + 2 * verdict.halfStep());
    }
    var young =
        messages.stream()
            .filter(each ->
                world.hasIds()
                    ? oracle.isShortLived.test(each) || each.hasWrongClock()
                    : each.isYoung())
            .toList();
    var ofOneDay =
        busiest(
            young,
            day ->
                oracle.unit == Unit.NODES
                    ? count(day, each -> each.uses(field))
                    : world.seeming(day, each -> each.uses(field)));
    // The last 7 days have the short-lived installations of the total, which include today's.
    var ofTheTotal =
        period.path("days").asInt() == 7
            ? oracle.active.tests(oracle.unit, each -> each.uses(field)).most()
            : 0;
    verdict.between(
        "short-lived users of " + field,
        period.path("shortLived"),
        0,
        Math.ceil(Math.max(ofOneDay, ofTheTotal)) + verdict.halfStep());
    var days =
        world
            .last()
            .plusDays(1)
            .minusDays(period.path("days").asInt())
            .datesUntil(world.last().plusDays(1))
            .filter(day -> !day.isBefore(world.days().firstKey()))
            .map(day -> world.on(day).stream().filter(each -> each.value(field) != null).toList())
            .toList();
    // Beside very large installations, each installation has the same weight. Without ids, nothing
    // tells whose nodes have reported, so each node has its share of one.
    Function<Message, Object> unit =
        oracle.hasLargeInstallation && world.hasIds()
            ? each -> each.server().cluster()
            : each -> each;
    ToDoubleFunction<List<Message>> weight =
        nodes -> oracle.hasLargeInstallation && !world.hasIds() ? nodes.getFirst().share() : 1;
    ToDoubleFunction<List<Message>> percent =
        nodes ->
            nodes.stream()
                .mapToDouble(each -> 100.0 * Math.min(each.countedFor(), Server.DAY) / Server.DAY)
                .average()
                .orElseThrow();
    ToDoubleFunction<List<Message>> counted =
        day -> {
          var units = day.stream().collect(groupingBy(unit)).values();
          var weighted =
              units.stream()
                  .mapToDouble(each -> weight.applyAsDouble(each) * percent.applyAsDouble(each));
          return units.isEmpty() ? 0 : weighted.sum() / units.stream().mapToDouble(weight).sum();
        };
    // A day with too few installations counts as not at all.
    verdict.between(
        "the time counted of " + field,
        period.path("timeCounted"),
        days.stream()
                .mapToDouble(day ->
                    Math.floor(shares(day, each -> !each.isYoung())) < world.minGroup()
                        ? 0
                        : counted.applyAsDouble(day))
                .average()
                .orElseThrow()
            - 1,
        Math.max(1, days.stream().mapToDouble(counted).average().orElseThrow() + 0.1));
  }

  void use(JsonNode use) {
    verdict.keys(use, "field among users percent percentAtMost perDay perDayAtMost fewerThan");
    var field = text(use, "field");
    verdict.require(Unit.of(text(use, "among")) == oracle.unit, "two units", use);
    rate(world.last(), field, use.path("perDay"));
    rate(world.last(), field, use.path("perDayAtMost"));
    users(field, use, world.lately(7), field);
    var deprecated = Oracle.find(oracle.product.path("deprecations"), "feature", field);
    verdict.require(
        deprecated.isMissingNode()
            || Stream.of("users", "percent", "percentAtMost", "fewerThan")
                .allMatch(key -> use.path(key).equals(deprecated.at("/weeks/0/" + key))),
        "two values for",
        use);
  }

  /** Its rows repeat the uses, unless they are lower bounds of rounded numbers. */
  void chart(JsonNode chart, String prefix) {
    var keys = List.of("users", "percent", "perDay", "perDayAtMost", "percentAtMost");
    for (var row : chart.path("rows")) {
      var use = Oracle.find(oracle.product.path("uses"), "field", prefix + row.get(0).asString());
      var isBound = !world.hidesNothing() && text(chart, "words").contains("lower bound");
      if (isBound) {
        lowerBound(text(use, "field"), row.path(1), row.path(2));
        verdict.between(
            "the bound of rounded users",
            row.path(1),
            use.path("users").asDouble(0) - world.minGroup(),
            Double.MAX_VALUE);
      }
      for (var at = 0; at < keys.size(); at++) {
        verdict.require(
            (isBound && !keys.get(at).startsWith("perDay"))
                || row.path(at + 1).asString("").equals(use.path(keys.get(at)).asString("")),
            "two values for",
            row);
      }
    }
  }

  /** No more are said to be "at least" the users of the last 7 days than there can have been. */
  void lowerBound(String field, JsonNode count, JsonNode percent) {
    var users = having(world.lately(7), oracle.unit, each -> each.uses(field));
    var reporting = having(world.lately(7), oracle.unit, each -> each.value(field) != null);
    verdict.between("at least the users of " + field, count, 0, Math.ceil(users.most()));
    verdict.between(
        "at least the share of " + field,
        percent,
        0,
        100 * Math.ceil(users.most()) / Math.max(1, Math.floor(reporting.least())));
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
    if (!shown.isNumber()) {
      return;
    }
    var all = world.on(day);
    // After a change of ids, nothing tells which of the restarted servers were there before.
    var isBridged = world.isBridged(day);
    var withTests =
        world.hasIds() || world.withTests() || world.lately(7).stream().allMatch(Message::isYoung);
    var counted = all.stream().filter(each -> withTests || !each.isYoung()).toList();
    var truth = counted.stream().mapToDouble(each -> each.usesADay(field)).sum();
    var clocks =
        all.stream()
            .filter(each -> each.hasWrongClock() || (isBridged && each.isYoung()))
            .mapToDouble(each -> each.usesADay(field))
            .sum();
    var digits = world.hidesNothing() ? 0 : 0.05;
    var most = world.hasIds() ? 1 : (shares(all, _ -> true) + 1) / shares(counted, _ -> true);
    var least = world.hasIds() ? 1 : withTests ? 0.5 : 1 - 1 / shares(counted, _ -> true);
    verdict.between(
        "uses of " + field + " on " + day,
        shown,
        Math.max(
            Math.signum(count(all, each -> each.uses(field))),
            (truth - clocks) * least * (1 - digits) - 0.5),
        (truth + clocks) * most * (1 + digits) + 0.5);
  }
}
