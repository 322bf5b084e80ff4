package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.count;
import static dev.usagetelemetry.collector.oracle.Verdict.number;
import static dev.usagetelemetry.collector.oracle.Verdict.shares;
import static dev.usagetelemetry.collector.oracle.Verdict.text;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Judges exposure, support and the inventory, which leave out no node. */
final class RiskChecks {

  private static final String JAVA = "environment.javaVersion";
  private static final String INSECURE = "configuration.insecure";
  private static final Pattern SUPPORT =
      Pattern.compile(
          "run a version without support(?: \\(short-lived nodes among them: (fewer than )?([\\d,]+)\\))?\\."
              + " It will be (?:(\\d+)%|fewer than \\d+ nodes) in 90 days if nobody updates");

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;
  private final ComponentChecks components;

  RiskChecks(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
    this.components = new ComponentChecks(oracle);
  }

  void exposure(JsonNode exposure) {
    verdict.keys(exposure, "among groups advisories");
    var sum = 0.0;
    var isWhole = true;
    for (var group : exposure.path("groups")) {
      verdict.keys(group, "state severity count percent fewerThan shortLived");
      var state = text(group, "state");
      var severity = text(group, "severity");
      Predicate<Message> who =
          each ->
              state.equals(each.exposure())
                  && (severity.isEmpty() || severity.equals(each.severity()));
      share((state + " " + severity).strip(), group, who);
      verdict.fewerThan(state, group.path("count"), group.path("fewerThan"), exposed(who), 0.5);
      verdict.between(
          "short-lived " + state,
          group.path("shortLived"),
          exposed(who.and(oracle.isShortLived)) - 2 * verdict.halfStep() - doubt(),
          exposed(who.and(oracle.isShortLived)) + verdict.halfStep() + doubt());
      if (severity.isEmpty()) {
        sum += group.path("percent").asDouble(0);
        isWhole &= group.path("percent").isNumber();
      }
    }
    verdict.require(isWhole ? Math.abs(sum - 100) < 1e-6 : sum < 100, "exposure adds up to", sum);
    for (var advisory : exposure.path("advisories")) {
      verdict.keys(advisory, "id severity count percent fixed summary affects");
      components.affects(advisory);
      share(text(advisory, "id"), advisory, each -> each.isAffectedBy(text(advisory, "id")));
    }
    warns("versions.affected", each -> !each.severity().isEmpty());
    warns("versions.unsupported_with_components", components::lacksSupportOnlyInside);
    warns("versions.unsupported", hasEndedIn(0));
  }

  private void warns(String headline, Predicate<Message> who) {
    verdict.require(
        world.running().stream().noneMatch(who)
            || Oracle.find(oracle.product.path("headlines"), "id", headline).isObject(),
        "a warning is missing",
        headline);
  }

  private double exposed(Predicate<Message> who) {
    return text(oracle.product.path("exposure"), "among").equals("nodes")
        ? count(world.running(), who)
        : shares(world.running(), who);
  }

  /**
   * Nothing tells which of today's nodes are the new ones, if there are more than on the day
   * before.
   */
  private double doubt() {
    return 0.5
        + (world.hasIds() && world.last().toEpochDay() / 90 == world.today().toEpochDay() / 90
            ? 0
            : count(world.running(), each -> each.day().isAfter(world.last())));
  }

  private void share(String what, JsonNode group, Predicate<Message> who) {
    var all = exposed(each -> true);
    var percent = group.path("percent");
    verdict.rounded(what, group.path("count"), exposed(who), doubt());
    verdict.percent(
        what + " in percent", percent, exposed(who), all, 2 * verdict.halfStep() + doubt());
    verdict.require(
        world.isOwnFleet() || !percent.isFloatingPointNumber(),
        "a decimal from a rounded count",
        percent);
    if (percent.isNumber()) {
      verdict.measure("exposure", percent.asDouble() * all / 100 - exposed(who), all);
    }
  }

  void affected(JsonNode headline) {
    var group = oracle.product.at("/exposure/groups/0");
    verdict.require(
        headline.path("number").equals(group.path("percent"))
            && headline.path("fewerThan").asInt(0) == group.path("fewerThan").asInt(0),
        "another figure than in the table",
        headline);
  }

  void fix(LocalDate day, String advisory, JsonNode percent) {
    var nodes = world.on(day);
    verdict.percent(
        advisory + " on " + day,
        percent,
        count(nodes, each -> Releases.AFFECTED.get(advisory).contains(each.version())),
        nodes.size(),
        verdict.halfStep());
  }

  void unsupported(JsonNode headline) {
    var nodes = world.running();
    var ended = count(nodes, hasEndedIn(0));
    verdict.percent(
        "without support", headline.path("number"), ended, nodes.size(), verdict.halfStep());
    verdict.fewerThan(
        "without support", headline.path("number"), headline.path("fewerThan"), ended, 0);
    var words = SUPPORT.matcher(text(headline, "words"));
    if (!words.matches()) {
      verdict.unknown(headline);
      return;
    }
    var young = count(nodes, hasEndedIn(0).and(oracle.isShortLived));
    var off = doubt() + (words.group(1) == null ? verdict.halfStep() : world.minGroup());
    verdict.between(
        "short-lived without support",
        number(requireNonNullElse(words.group(2), "0")),
        words.group(1) == null ? young - off : young + 1,
        young + off);
    var soon = count(nodes, hasEndedIn(90));
    if (words.group(3) == null) {
      verdict.require(soon > 0 && soon < world.minGroup(), "soon without support", soon);
    } else {
      verdict.percent(
          "soon without support", number(words.group(3)), soon, nodes.size(), verdict.halfStep());
    }
  }

  private Predicate<Message> hasEndedIn(int days) {
    return each ->
        !world.releases().supportEnds(each.version()).isAfter(world.last().plusDays(days));
  }

  void inventory(JsonNode inventory, JsonNode fleet) {
    verdict.keys(inventory, "day nodes unrecognized answers versions java");
    var nodes = world.running();
    verdict.exact("all nodes", inventory.path("nodes"), nodes.size());
    verdict.exact("unrecognized nodes", inventory.path("unrecognized"), 0);
    inventory.path("answers").forEach(answer -> answer(answer, nodes));
    verdict.require(
        Oracle.find(inventory.path("answers"), "question", "exposed").isObject(),
        "an answer is missing",
        "exposed");
    var versions = inventory.path("versions").findValuesAsString("version");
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
              .and(world.isOwnFleet() ? Message.inGroup(JAVA, text(item, "java")) : each -> true);
      verdict.exact("the inventory's " + item, item.path("nodes"), count(nodes, who));
      verdict.exact(
          "insecure " + item,
          item.path("insecure"),
          count(nodes, who.and(each -> each.uses(INSECURE))));
      verdict.exact(
          "unknown " + item,
          item.path("securityUnknown"),
          count(nodes, who.and(each -> each.value(INSECURE) == null)));
    }
    var rest = nodes.size();
    for (var java : inventory.path("java")) {
      rest -= java.path("nodes").asInt();
      if (text(java, "version").matches("\\d+")) {
        verdict.exact(
            "the inventory's Java",
            java.path("nodes"),
            count(
                world.isOwnFleet() ? nodes : oracle.charted,
                Message.inGroup(JAVA, text(java, "version"))));
      }
    }
    verdict.require(rest == 0, "nodes on no Java", rest);
    fleet.path("rows").forEach(row -> row(row, nodes));
  }

  private void answer(JsonNode answer, List<Message> nodes) {
    var question = text(answer, "question");
    verdict.keys(answer, "question yes no unknown fewerThan");
    if (question.equals("exposed")) {
      components.answer(
          answer,
          each -> each.exposure().equals("affected"),
          each -> each.exposure().equals("unaffected"));
    } else if (question.equals("unsupported")
        && nodes.stream().anyMatch(components::lacksSupportOnlyInside)) {
      components.answer(answer, components::lacksSupport, each -> !components.lacksSupport(each));
    } else if (question.equals("unsupported_component")) {
      sum(answer, nodes.stream().filter(each -> !each.components().isEmpty()).toList());
    } else {
      sum(answer, nodes);
    }
  }

  /** The truth is between "yes" and that with all that are unknown. */
  private void sum(JsonNode answer, List<Message> nodes) {
    Map<String, Predicate<Message>> questions =
        Map.of(
            "insecure",
            each -> each.uses(INSECURE),
            "unsupported",
            hasEndedIn(0),
            "unsupported_component",
            Message::hasEndedComponent,
            "unsupported_java",
            each -> each.number(JAVA) == 8);
    var yes =
        count(nodes, requireNonNull(questions.get(text(answer, "question")), answer::toString));
    var no = nodes.size() - yes;
    var unknown = answer.path("unknown").asInt();
    verdict.between(
        "yes in " + answer, answer.path("yes"), Math.max(Math.signum(yes), yes - unknown), yes);
    verdict.between(
        "no in " + answer, answer.path("no"), Math.max(Math.signum(no), no - unknown), no);
    verdict.exact(
        "unknown in " + answer,
        answer.path("unknown"),
        nodes.size() - answer.path("yes").asInt(0) - answer.path("no").asInt(0));
  }

  private void row(JsonNode row, List<Message> nodes) {
    var servers = nodes.stream().map(each -> each.server().number()).collect(Collectors.toSet());
    var silent =
        world.lately(8).stream()
            .map(each -> each.server().number())
            .distinct()
            .filter(each -> !servers.contains(each))
            .count();
    var old = count(nodes, each -> each.uptime() >= 90 * Server.DAY);
    verdict.require(row.size() == 11, "the oracle does not know", row);
    verdict.exact("the row's nodes", row.get(1), nodes.size());
    verdict.exact(
        "the row's versions",
        row.get(2),
        (double) nodes.stream().map(Message::version).distinct().count());
    verdict.exact(
        "the row's insecure nodes", row.get(4), count(nodes, each -> each.uses(INSECURE)));
    verdict.between("up 90 days", row.get(5), old - doubt(), old + doubt());
    verdict.between("stopped reporting", row.get(6), 0, (double) silent);
    verdict.exact(
        "security unknown", row.get(7), count(nodes, each -> each.value(INSECURE) == null));
    verdict.exact("out of support", row.get(8), count(nodes, components::lacksSupport));
    verdict.exact("support unknown", row.get(9), 0);
  }
}
