package dev.usagetelemetry.collector.oracle;

import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.collector.oracle.Active.Unit;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Reads the sentences of the first screen as a person would, and holds each against the world. */
final class FirstScreenChecks {

  private static final Pattern SENTENCE =
      Pattern.compile("data-statement=\"(\\w+)\">(.*?)(?: <small>.*?)?</(?:li|p)>");

  private static final Pattern AMOUNT =
      Pattern.compile(
          "(?:at least )?(?:(?:fewer than (?<few>\\d+)|some) installations(?: at a time)?"
              + "|(?<count>\\d+) of (?<all>\\d+) (?<counted>installation|node|start)s?"
              + "|(?<from>\\d+)(?: to (?<to>\\d+))?% of (?:[\\d,]+ reporting )?(?<unit>installation|node|start)s) (?<what>.*)");

  private static final Pattern UNCOUNTED =
      Pattern.compile(
          "(?:fewer than \\d+|some|(?:about )?(?<count>[\\d,]+)) other short-lived installations? (?<what>.*)");

  private final Oracle oracle;
  private final Verdict verdict;
  private final Active active;
  private final Map<String, Predicate<Message>> risks;

  FirstScreenChecks(Oracle oracle) {
    this.oracle = oracle;
    this.verdict = oracle.verdict;
    this.active = oracle.active;
    var world = oracle.world;
    Predicate<Message> ended = new ComponentChecks(oracle)::lacksSupport;
    this.risks =
        Map.of(
            "with a known vulnerability",
            each -> each.exposure().equals("affected"),
            "out of support",
            ended,
            "out of support within 90 days",
            ended.or(each ->
                !world.releases().supportEnds(each.version()).isAfter(world.last().plusDays(90))));
  }

  /** Returns the page without these sentences. */
  String judge(String page) {
    var sentences = SENTENCE.matcher(page).results().toList();
    sentences.forEach(this::sentence);
    if (oracle.product.path("exposure").isObject()) {
      for (var what : new String[] {"with a known vulnerability", "out of support"}) {
        verdict.require(
            active.onAnyDay(Unit.INSTALLATIONS, risks.get(what)).least() == 0
                || sentences.stream().anyMatch(each -> words(each).endsWith(what)),
            "the first screen lacks",
            what);
      }
    }
    return SENTENCE.matcher(page).replaceAll(">");
  }

  private static String words(MatchResult sentence) {
    return sentence.group(2).replaceAll("<[^>]*>", "");
  }

  private void sentence(MatchResult sentence) {
    var words = words(sentence);
    var amount = AMOUNT.matcher(words);
    var uncounted = UNCOUNTED.matcher(words);
    if (uncounted.matches()) {
      uncounted(words, uncounted);
      return;
    } else if (!amount.matches()) {
      allClear(words);
      return;
    }
    var unit = amount.group("unit") == null ? amount.group("counted") : amount.group("unit");
    var expected =
        oracle.unit == Unit.INSTALLATIONS
            ? "installation"
            : oracle.world.hasIds() ? "node" : "start";
    verdict.require(unit == null || unit.equals(expected), "another unit", words);
    var what = amount.group("what");
    if (what.equals("using a deprecated feature")) {
      repeatsAFeature(words, number(amount.group("count")), number(amount.group("from")));
    } else if (what.startsWith("ran one of the ")) {
      var headline = Oracle.find(oracle.product.path("headlines"), "id", "versions.latest");
      var percent =
          amount.group("all") == null
              ? number(amount.group("from")).asDouble(-1)
              : 100.0 * number(amount.group("count")).asInt() / number(amount.group("all")).asInt();
      verdict.require(
          Math.abs(percent - headline.path("number").asDouble(-1)) < 1
              && Verdict.text(headline, "words")
                  .endsWith(what.substring("ran ".length()).replace(" on every node", "")),
          "not as in figures.json",
          words);
    } else if (amount.group("all") != null) {
      verdict.within(words, number(amount.group("count")), truth(what, oracle.unit));
      verdict.within(words, number(amount.group("all")), active.all(oracle.unit));
    } else {
      var figure = JsonMapper.shared().createObjectNode();
      figure.set("atMost", number(amount.group("to")));
      figure.set(
          "fewerThan", words.startsWith("some") ? number("1000000") : number(amount.group("few")));
      oracle.share(words, number(amount.group("from")), figure, "atMost", of -> truth(what, of));
    }
  }

  /** Short-lived installations outside the total had that risk on some day of the week. */
  private void uncounted(String words, Matcher line) {
    var world = oracle.world;
    var hasRisk =
        risks.getOrDefault(
            line.group("what"),
            each ->
                oracle
                    .product
                    .path("deprecations")
                    .valueStream()
                    .anyMatch(feature -> each.uses(Verdict.text(feature, "feature"))));
    var most =
        world.lately(7).stream().collect(groupingBy(Message::day)).values().stream()
            .mapToDouble(day -> world.seeming(day, hasRisk.and(Message::isYoung)))
            .max()
            .orElse(0);
    verdict.require(most > 0, "no short-lived installation has that risk", words);
    verdict.between(words, number(line.group("count")), 1, Math.ceil(most) + verdict.halfStep());
    verdict.enough(words, number(line.group("count")), most);
  }

  private Range truth(String what, Unit unit) {
    return switch (what) {
      case "not fully checked for vulnerabilities" ->
          active.group(
              unit,
              each -> each.exposure().equals("unknown"),
              risks.get("with a known vulnerability"));
      case "with an unknown end of support" ->
          active.group(
              unit,
              risks.get("out of support").negate().and(Message::hasUndatedComponent),
              risks.get("out of support"));
      default -> active.risk(unit, Objects.requireNonNull(risks.get(what), what));
    };
  }

  /** {@link UseChecks} has judged the figures of each feature. */
  private void repeatsAFeature(String words, JsonNode count, JsonNode percent) {
    verdict.require(
        oracle
            .product
            .path("deprecations")
            .valueStream()
            .map(feature -> feature.at("/weeks/0"))
            .anyMatch(week ->
                count.isNumber()
                    ? count.asInt() == week.path("users").asInt(-1)
                    : percent.isNumber()
                        ? repeats(words, percent.asDouble(), week.path("percent").asDouble(-9))
                        : week.path("fewerThan").isNumber()),
        "no feature has",
        words);
  }

  /** A lower bound lies below a rounded percentage, by no more than its error of 5 points. */
  private static boolean repeats(String words, double shown, double percent) {
    return words.startsWith("at least")
        ? shown <= percent && shown > percent - 6
        : Math.abs(shown - percent) < 1;
  }

  private void allClear(String sentence) {
    var words = sentence.replace("active installation", "installation");
    Map<String, Predicate<Message>> exceptions =
        Map.of(
            "No installation has a known vulnerability",
            each -> !each.exposure().equals("unaffected"),
            "All installations have support for the product and its components",
            risks.get("out of support within 90 days").or(Message::hasUndatedComponent));
    if (exceptions.containsKey(words)) {
      verdict.require(
          active.risk(Unit.INSTALLATIONS, exceptions.get(words)).least() == 0,
          "a false all-clear",
          words);
    } else {
      verdict.unknown(words);
    }
  }

  private static JsonNode number(String digits) {
    return digits == null ? MissingNode.getInstance() : Verdict.number(digits);
  }
}
