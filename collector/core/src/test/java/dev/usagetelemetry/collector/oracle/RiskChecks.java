package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.count;
import static dev.usagetelemetry.collector.oracle.Verdict.number;
import static dev.usagetelemetry.collector.oracle.Verdict.text;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import dev.usagetelemetry.collector.oracle.Active.Unit;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.LongNode;

/**
 * Judges exposure, support and the inventory. An installation has a risk if any of its nodes has.
 */
final class RiskChecks {

  private static final String JAVA = "environment.javaVersion";
  private static final String INSECURE = "configuration.insecure";
  private static final List<String> WORST_FIRST =
      List.of("critical", "high", "medium", "low", "none", "unknown");
  private static final Pattern SUPPORT =
      Pattern.compile(
          "(?:of the nodes |installations )?run a version without support"
              + "(?: \\(short-lived ones among them: (?:fewer than \\d+|some|([\\d,]+))\\))?"
              + "(\\. It will be (?:(\\d+)(?: to (\\d+))?%|fewer than (\\d+) installations|(some) installations) in 90 days if nobody updates)?");

  private static final Pattern RANGE_OF_STATE =
      Pattern.compile(
          "<tr class=\"(affected|unknown|unaffected)\"><th[^<]*</th><td>(\\d+) to (\\d+)%");

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;
  private final Active active;
  private final ComponentChecks components;

  RiskChecks(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
    this.active = oracle.active;
    this.components = new ComponentChecks(oracle);
  }

  void exposure(JsonNode exposure) {
    if (exposure.isMissingNode()) {
      verdict.require(
          active.all(Unit.INSTALLATIONS).least() < world.minGroup(),
          "exposure is missing",
          exposure);
      return;
    }
    verdict.keys(exposure, "among groups advisories");
    verdict.require(
        Unit.of(text(exposure, "among")) == oracle.unit, "two units", exposure.path("among"));
    var sum = 0.0;
    var isWhole = true;
    for (var group : exposure.path("groups")) {
      group(group);
      if (group.path("severity").isNull()) {
        sum += group.path("percent").asDouble(0);
        isWhole &= group.path("percent").isNumber() && !group.has("percentAtMost");
      } else {
        verdict.require(
            group.path("count").asLong(0) <= exposure.at("/groups/0/count").asLong(0),
            "a part exceeds its whole",
            group);
      }
    }
    verdict.require(isWhole ? Math.abs(sum - 100) < 1e-6 : sum < 105, "exposure adds up to", sum);
    for (var advisory : exposure.path("advisories")) {
      verdict.keys(advisory, "id severity count percent percentAtMost fixed summary affects");
      components.affects(advisory);
      share(
          text(advisory, "id"),
          advisory,
          unit -> active.risk(unit, each -> each.isAffectedBy(text(advisory, "id"))),
          2);
    }
    warns("versions.affected", each -> !each.severity().isEmpty());
    warns("versions.unsupported_with_components", components::lacksSupportOnlyInside);
    warns("versions.unsupported", hasEndedIn(0));
  }

  /**
   * Judges the ranges of states such as "affected" on the page, which figures.json may have as
   * single percentages. Returns the page without these ranges.
   */
  String rangesOfStates(String page) {
    return RANGE_OF_STATE
        .matcher(page)
        .replaceAll(row -> {
          var group = Oracle.find(oracle.product.at("/exposure/groups"), "state", row.group(1));
          verdict.share(
              row.group(1) + " on the page",
              number(row.group(2)),
              number(row.group(3)),
              size(group, oracle.unit),
              active.all(oracle.unit));
          return "";
        });
  }

  private static Predicate<Message> members(JsonNode group) {
    var severity = text(group, "severity");
    return each ->
        text(group, "state").equals(each.exposure())
            && (severity.isEmpty() || severity.equals(each.severity()));
  }

  /** Returns whether any node puts its installation into this group, since no group is worse. */
  private static boolean isRisk(JsonNode group) {
    return text(group, "state").equals("affected")
        && List.of("", "critical").contains(text(group, "severity"));
  }

  private static Predicate<Message> worseThan(JsonNode group) {
    var severity = text(group, "severity");
    return each ->
        switch (text(group, "state")) {
          case "affected" ->
              !each.severity().isEmpty()
                  && WORST_FIRST.indexOf(each.severity()) < WORST_FIRST.indexOf(severity);
          case "unknown" -> each.exposure().equals("affected");
          default -> !each.exposure().equals("unaffected");
        };
  }

  private Range size(JsonNode group, Unit unit) {
    var who = members(group);
    return isRisk(group) ? active.risk(unit, who) : active.group(unit, who, worseThan(group));
  }

  private void group(JsonNode group) {
    verdict.keys(group, "state severity count percent percentAtMost fewerThan shortLived");
    var state = text(group, "state");
    var severity = text(group, "severity");
    var who = members(group);
    if (group.path("count").isNull() && !group.path("fewerThan").isNumber()) {
      verdict.require(
          active.group(oracle.unit, who, worseThan(group)).least() == 0
              && (oracle.hasThinDay(world.lately(7))
                  || (state.equals("affected")
                      && world.lately(7).stream().anyMatch(Message::isPartlyUnchecked))),
          "unknown without a cause",
          group);
      return;
    }
    verdict.require(
        !state.equals("affected")
            || group.path("count").asInt(-1) != 0
            || active.risk(oracle.unit, Message::isPartlyUnchecked).least() == 0,
        "nobody, although some were not checked",
        group);
    share(
        (state + " " + severity).strip(),
        group,
        unit -> size(group, unit),
        severity.isEmpty() ? 1 : 2);
    verdict.between(
        "short-lived " + state,
        group.path("shortLived"),
        0,
        Math.min(
            group.path("count").asDouble(0),
            active.tests(oracle.unit, who).most()
                + active.doubt(oracle.unit)
                + verdict.halfStep()
                + 1));
    if (isRisk(group) && severity.isEmpty() && group.path("percent").isNumber()) {
      var truth = 100 * active.risk(oracle.unit, who).truth() / active.all(oracle.unit).truth();
      var from = group.path("percent").asDouble();
      oracle.measure(
          "exposure in points",
          Math.max(0, Math.max(from - truth, truth - group.path("percentAtMost").asDouble(from))));
    }
  }

  private void warns(String headline, Predicate<Message> who) {
    verdict.require(
        active.risk(Unit.INSTALLATIONS, who).least() == 0
            || Oracle.find(oracle.product.path("headlines"), "id", headline).isObject(),
        "a warning is missing",
        headline);
  }

  private void share(String what, JsonNode group, Function<Unit, Range> part, int halfSteps) {
    var truth = part.apply(oracle.unit);
    var percent = group.path("percent");
    // Beside a hidden group with many nodes, a count of nodes is a lower bound.
    var isBound = oracle.unit == Unit.NODES && !world.hidesNothing();
    verdict.rounded(
        what,
        group.path("count"),
        isBound ? new Range(Math.signum(truth.least()), truth.truth(), truth.most()) : truth,
        halfSteps);
    oracle.share(what + " in percent", percent, group, "percentAtMost", part);
    verdict.require(
        world.hidesNothing() || !percent.isFloatingPointNumber(),
        "a decimal from a rounded count",
        percent);
  }

  void affected(JsonNode headline) {
    var group = oracle.product.at("/exposure/groups/0");
    verdict.require(
        headline.path("number").equals(group.path("percent"))
            && headline.path("atMost").equals(group.path("percentAtMost"))
            && headline.path("fewerThan").asInt(0) == group.path("fewerThan").asInt(0),
        "another figure than in the table",
        headline);
  }

  void fix(LocalDate day, String advisory, JsonNode percent) {
    var nodes = world.on(day);
    Predicate<Message> who = each -> Releases.AFFECTED.get(advisory).contains(each.version());
    var truth = count(nodes, who);
    var error = world.hidesNothing() || truth == 0 || truth == nodes.size() ? 0 : world.minGroup();
    verdict.between(
        advisory + " on " + day,
        percent,
        Math.max(Math.signum(truth), Math.floor(100 * (truth - error) / nodes.size())),
        Math.min(truth < nodes.size() ? 99 : 100, Math.ceil(100 * (truth + error) / nodes.size())));
    verdict.enough(advisory + " on " + day, percent, world.seeming(nodes, who));
  }

  /** It takes the place of "0% without support", which a thin day cannot show. */
  void ending(JsonNode headline) {
    verdict.require(
        oracle.hasThinDay(world.lately(7)), "unknown support without a cause", headline);
    oracle.share(
        "losing support",
        headline.path("number"),
        headline,
        "atMost",
        unit -> active.risk(unit, hasEndedIn(90)));
  }

  void unsupported(JsonNode headline) {
    oracle.share(
        "without support",
        headline.path("number"),
        headline,
        "atMost",
        unit -> active.risk(unit, hasEndedIn(0)));
    var words = SUPPORT.matcher(text(headline, "words"));
    if (!words.matches()) {
      verdict.unknown(headline);
      return;
    }
    var sentence = JsonMapper.shared().createObjectNode();
    Map.of("shortLived", 1, "number", 3, "atMost", 4, "fewerThan", 5)
        .forEach((key, group) ->
            Optional.ofNullable(words.group(group))
                .ifPresent(digits -> sentence.set(key, number(digits))));
    verdict.between(
        "short-lived without support",
        sentence.path("shortLived"),
        1,
        active.tests(oracle.unit, hasEndedIn(0)).most()
            + active.doubt(oracle.unit)
            + verdict.halfStep()
            + 1);
    if (words.group(6) != null) {
      sentence.put("fewerThan", oracle.allNodes + 1);
    }
    // Without that sentence, the figure in 90 days is the same.
    var soon = words.group(2) == null ? headline : sentence;
    oracle.share(
        "soon without support",
        soon.path("number"),
        soon,
        "atMost",
        unit -> active.risk(unit, hasEndedIn(90)));
  }

  private Predicate<Message> hasEndedIn(int days) {
    return each ->
        !world.releases().supportEnds(each.version()).isAfter(world.last().plusDays(days));
  }

  private Range nodes(Predicate<Message> who) {
    return active.bar(Unit.NODES, who);
  }

  void inventory(JsonNode inventory, JsonNode fleet) {
    if (inventory.isNull()) {
      verdict.require(
          active.all(Unit.INSTALLATIONS).least() < world.minGroup(),
          "the inventory is missing",
          inventory);
      return;
    }
    verdict.keys(inventory, "day nodes unrecognized answers versions java");
    var all = inventory.path("nodes").asInt();
    verdict.within("all nodes", inventory.path("nodes"), nodes(_ -> true));
    verdict.exact("unrecognized nodes", inventory.path("unrecognized"), 0);
    inventory.path("answers").forEach(this::answer);
    verdict.require(
        Oracle.find(inventory.path("answers"), "question", "exposed").isObject(),
        "an answer is missing",
        "exposed");
    var versions =
        inventory
            .path("versions")
            .valueStream()
            .filter(item -> !item.hasNonNull("inside"))
            .map(item -> text(item, "version"))
            .toList();
    for (var item : inventory.path("versions")) {
      verdict.keys(
          item,
          "product name inside version java nodes insecure securityUnknown support supportEnds");
      if (item.hasNonNull("inside")) {
        components.item(item);
        continue;
      }
      var who =
          Oracle.group("version", text(item, "version"), versions)
              .and(Message.inGroup(JAVA, text(item, "java")));
      verdict.within("the inventory's " + item, item.path("nodes"), nodes(who));
      verdict.within(
          "insecure " + item, item.path("insecure"), nodes(who.and(each -> each.uses(INSECURE))));
      verdict.within(
          "unknown " + item,
          item.path("securityUnknown"),
          nodes(who.and(each -> each.value(INSECURE) == null)));
    }
    var rest = all;
    for (var java : inventory.path("java")) {
      rest -= java.path("nodes").asInt();
      if (text(java, "version").matches("\\d+")) {
        verdict.within(
            "the inventory's Java",
            java.path("nodes"),
            nodes(Message.inGroup(JAVA, text(java, "version"))));
      }
    }
    verdict.require(rest == 0, "nodes on no Java", rest);
    fleet.path("rows").forEach(this::row);
  }

  /** The truth is between "yes" and its sum with the unknown ones. */
  private void answer(JsonNode answer) {
    verdict.keys(answer, "question yes no unknown");
    Map<String, Predicate<Message>> questions =
        Map.of(
            "exposed", each -> each.exposure().equals("affected"),
            "insecure", each -> each.uses(INSECURE),
            "unsupported", components::lacksSupport,
            "unsupported_component", Message::hasEndedComponent,
            "unsupported_java", each -> each.number(JAVA) == 8);
    var question = text(answer, "question");
    var who = requireNonNull(questions.get(question), answer::toString);

    var yes = nodes(who);
    var unknown = answer.path("unknown").asInt();
    verdict.between("yes in " + answer, answer.path("yes"), Math.signum(yes.least()), yes.most());
    verdict.require(
        answer.path("yes").asInt(0) + unknown >= yes.least(),
        "a yes is missing from " + yes,
        answer);
    verdict.between("no in " + answer, answer.path("no"), 0, nodes(who.negate()).most());
  }

  private void row(JsonNode row) {
    var lately =
        world.during(world.last(), world.today()).stream()
            .map(each -> each.server().number())
            .collect(toSet());
    var silent =
        world.lately(8).stream()
            .filter(each -> !lately.contains(each.server().number()) || each.hasWrongClock())
            .map(each -> each.server().number())
            .distinct()
            .count();
    verdict.require(row.size() == 11, "the oracle does not know", row);
    verdict.within("the row's nodes", row.get(1), nodes(_ -> true));
    var versions =
        Releases.AGES.keySet().stream()
            .map(version -> nodes(each -> each.version().equals(version)))
            .toList();
    verdict.between(
        "the row's versions",
        row.get(2),
        (double) versions.stream().filter(each -> each.least() > 0).count(),
        (double) versions.stream().filter(each -> each.most() > 0).count());
    verdict.within("the row's insecure nodes", row.get(4), nodes(each -> each.uses(INSECURE)));
    verdict.within("up 90 days", row.get(5), nodes(each -> each.uptime() >= 90 * Server.DAY));
    verdict.between("stopped reporting", row.get(6), 0, (double) silent);
    verdict.within("security unknown", row.get(7), nodes(each -> each.value(INSECURE) == null));
    verdict.within("out of support", row.get(8), nodes(components::lacksSupport));
    // A risk counts the short-lived nodes of their worst day, and the other answers give way.
    verdict.within(
        "out of support or unknown",
        LongNode.valueOf(row.get(8).asLong(0) + row.get(9).asLong(0)),
        nodes(each -> each.hasUndatedComponent() || components.lacksSupport(each)));
    verdict.between(
        "support unknown",
        row.get(9),
        0,
        nodes(each -> each.hasUndatedComponent() && !components.lacksSupport(each)).most());
  }
}
