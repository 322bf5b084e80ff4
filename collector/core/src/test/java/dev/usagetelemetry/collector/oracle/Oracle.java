package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.installations;
import static dev.usagetelemetry.collector.oracle.Verdict.text;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Holds each figure of a product against plain counts of its world. What it does not know is a
 * fault.
 */
final class Oracle {

  final World world;
  final Verdict verdict;
  final JsonNode product;
  final List<Message> everybody;
  final Predicate<Message> isShortLived;

  final Active active;

  /** What the shares count. */
  final Active.Unit unit;

  /** The nodes of the active installations, which other checks hold against the truth. */
  final long allNodes;

  /** Whether the page says that it leaves out nodes, now or on earlier days. */
  final boolean hasLargeInstallation;

  /** The notes about thin days, whose dates {@link #hasCause} has judged. */
  private final String thinDays;

  private Oracle(World world, Verdict verdict, JsonNode figures, long activeNodes) {
    var product = figures.at("/products/0");
    this.hasLargeInstallation =
        find(figures.path("notes"), "cause", "LARGE_INSTALLATION").isObject();
    this.thinDays =
        figures
            .path("notes")
            .valueStream()
            .filter(note -> text(note, "cause").endsWith("FEW_MESSAGES"))
            .toList()
            .toString();

    this.world = world;
    this.verdict = verdict;
    this.product = product;
    this.everybody = world.on(world.last());
    this.isShortLived = world.isShortLived(world.lastShown());
    this.active = new Active(world);
    this.allNodes = figures.at("/inventory/nodes").asLong(activeNodes);
    this.unit = Active.Unit.of(product.at("/deprecations/0/among").asString());
  }

  /** Returns whether the product counts no nodes, because one installation has too many. */
  boolean hidesNodes() {
    return chart("nodes").isMissingNode();
  }

  /** Returns whether the week of these messages has a thin day, so that a zero may be unknown. */
  boolean hasThinDay(List<Message> messages) {
    var days = new TreeSet<>(messages.stream().map(Message::day).toList());
    if (days.isEmpty()) {
      return false;
    }
    var isLastWeek = days.last().equals(world.lastShown());
    var from = isLastWeek ? world.today().minusDays(7) : days.last().minusDays(6);
    var until = isLastWeek ? world.today() : days.last().plusDays(7);
    return days.stream().anyMatch(this::isThin)
        || from.datesUntil(until).anyMatch(day -> isThin(day) && world.on(day).isEmpty());
  }

  /** Returns whether a day that is over has a note, or comes after the last message. */
  boolean isThin(LocalDate day) {
    return thinDays.contains(day.toString())
        || (day.isAfter(world.lastShown()) && day.isBefore(world.today()));
  }

  /** Notes an error for the manual, by the kind and the size of the fleet. */
  void measure(String figure, double error) {
    var ids = active.isLinked ? "ids" : world.hasIds() ? "new ids" : "no ids";
    verdict.measure(figure + ", " + ids, active.all(Active.Unit.INSTALLATIONS).truth(), error);
  }

  /** Judges a share of the active installations, and what stands in place of a hidden one. */
  void share(
      String what,
      JsonNode percent,
      JsonNode figure,
      String atMost,
      Function<Active.Unit, Range> part) {
    verdict.share(what, percent, figure.path(atMost), part.apply(unit), active.all(unit));
    var installations = part.apply(Active.Unit.INSTALLATIONS);
    verdict.enough(what, percent, installations.most());
    verdict.fewerThan(what, percent, figure.path("fewerThan"), installations, mayBeUnlinked());
  }

  /** Returns whether ids may leave open how many clusters a group's nodes belong to. */
  boolean mayBeUnlinked() {
    var nodes = active.all(Active.Unit.NODES);
    return world.lately(7).stream().anyMatch(each -> each.members().size() > 1)
        && (!active.isLinked || nodes.least() != nodes.most());
  }

  static Verdict judge(World world, Published published) {
    var verdict = new Verdict(world.minGroup());
    var figures = published.figures();
    var product = figures.at("/products/0");
    verdict.keys(figures, "made minGroup fleet products inventory notes services");
    for (var note : figures.path("notes")) {
      verdict.require(hasCause(note, world), "a note without a cause", note);
    }
    var mostOnADay =
        world.days().keySet().stream()
            .mapToDouble(day -> Verdict.installations(world.on(day), each -> !each.isYoung()))
            .max()
            .orElse(0);
    verdict.require(
        product.isObject() || mostOnADay < world.minGroup() + (world.hasIds() ? 0 : 2),
        "the product is missing",
        mostOnADay);
    var page = published.page();
    if (product.isObject()) {
      var oracle = new Oracle(world, verdict, figures, published.activeNodes());
      new PictureChecks(oracle, page).judge();
      page = new FirstScreenChecks(oracle).judge(page);
      page = new RiskChecks(oracle).rangesOfStates(page);
      oracle.judgeProduct();
      new ServiceChecks(oracle).judge(published);
      if (!world.hidesNothing()) {
        verdict.require(figures.path("inventory").isNull(), "an inventory on a public page", world);
      } else {
        new RiskChecks(oracle).inventory(figures.path("inventory"), figures.path("fleet"));
      }
      product
          .path("deprecations")
          .forEach(feature -> new UseChecks(oracle).deprecated(feature, published.page()));
      new ChangeChecks(oracle).alerts(published.alerts());
      new CuriousReader(oracle).read();
    }
    new OtherOutputs(figures, verdict).judge(published, page);
    return verdict;
  }

  private static boolean hasCause(JsonNode note, World world) {
    var yesterday = world.today().minusDays(1);
    var most = world.days().values().stream().mapToInt(List::size).max().orElse(0);
    return switch (text(note, "cause")) {
      case "RELEASES_DIFFER", "EARLIER_OPT_IN" ->
          Releases.lacks(Releases.OLDEST, text(note, "field"));
      case "STOPPED_MESSAGES", "SILENT_PRODUCT" -> world.on(yesterday).isEmpty();
      case "FEW_MESSAGES", "EARLIER_FEW_MESSAGES" ->
          Pattern.compile("\\d{4}-\\d\\d-\\d\\d")
              .matcher(text(note, "words"))
              .results()
              .allMatch(day -> world.on(LocalDate.parse(day.group())).size() < 0.6 * most);
      case "LARGE_INSTALLATION" ->
          world.days().keySet().stream().anyMatch(day -> isDominated(world.on(day), world));
      default -> false;
    };
  }

  /** Returns whether one cluster or a few have more of these nodes than the manual allows. */
  static boolean isDominated(List<Message> nodes, World world) {
    var sizes =
        nodes.stream()
            .collect(groupingBy(each -> each.server().cluster(), counting()))
            .values()
            .stream()
            .sorted(Comparator.reverseOrder())
            .limit(world.minGroup())
            .toList();
    IntToLongFunction largest = count -> sizes.stream().limit(count).mapToLong(each -> each).sum();
    var one = largest.applyAsLong(1);
    var few = largest.applyAsLong(world.minGroup() / 6);
    var all = largest.applyAsLong(world.minGroup());
    return !world.hidesNothing()
        && (one > all - one || (few > all - few && few >= nodes.size() / 10.0));
  }

  private void judgeProduct() {
    verdict.keys(
        product,
        "id name day nodes tests headlines changes charts crosses uses totals versions sections tallies deprecations exposure counted today trends");
    verdict.require(
        text(product, "day").equals(world.last().toString()), "the day", product.path("day"));
    verdict.require(
        text(product, "counted").equals(world.hasIds() ? "servers" : "starts"),
        "what is counted",
        product.path("counted"));
    verdict.exact("nodes", product.path("nodes"), everybody.size());
    if (active.isLinked
        && isDominated(active.lastingNodes(), world)
        && active.lastingNodes().size() == active.all(Active.Unit.NODES).most()) {
      verdict.require(
          hidesNodes() || total(Active.Unit.INSTALLATIONS) == 0,
          "nodes beside a large installation",
          allNodes);
    }
    verdict.require(
        !world.hasIds() || product.path("tests").isNull(), "tests apart in spite of ids", world);
    var tests = active.tests(Active.Unit.NODES, _ -> true);
    verdict.between(
        "short-lived nodes",
        product.path("tests"),
        0,
        tests.most() + active.doubt(Active.Unit.NODES) + verdict.halfStep());
    verdict.require(
        !world.hasIds() || unit == Active.Unit.INSTALLATIONS, "the unit in spite of ids", unit);
    var groups = new GroupChecks(this);
    var risks = new RiskChecks(this);
    var uses = new UseChecks(this);
    var installations = new InstallationChecks(this);
    for (var headline : product.path("headlines")) {
      verdict.keys(headline, "id number atMost fewerThan unit words");
      switch (text(headline, "id")) {
        case "installations" -> installations.headline(headline);
        case "tests" ->
            verdict.enough(
                "tests",
                headline.path("number"),
                active.tests(Active.Unit.INSTALLATIONS, _ -> true).most()
                    + active.doubt(Active.Unit.INSTALLATIONS));
        case "versions.latest" -> groups.latest(headline);
        case "versions.age" -> groups.age(headline);
        case "versions.unsupported" -> risks.unsupported(headline);
        case "versions.ending" -> risks.ending(headline);
        case "versions.unsupported_with_components" ->
            new ComponentChecks(this).unsupported(headline);
        case "versions.affected" -> risks.affected(headline);
        default -> verdict.unknown(headline);
      }
    }
    for (var chart : product.path("charts")) {
      verdict.keys(
          chart,
          "id title words kind columns rows installations installationsPercent installationsPercentAtMost labels");
      switch (text(chart, "id")) {
        case "nodes" ->
            eachDay(
                chart,
                (day, _, shown) -> verdict.exact("nodes on " + day, shown, world.on(day).size()));
        case "versions" -> groups.overTime("version", chart);
        case "versions.spread" -> groups.spread(chart);
        case "advisories.spread" -> eachDay(chart, risks::fix);
        case "installations" -> installations.line(chart);
        case "installations.weeks", "installations.months" -> installations.spans(chart);
        case "uses:all" -> uses.chart(chart, "");
        case "uses-of:commands" -> uses.chart(chart, "commands.");
        case "daily:deliveries" -> eachDay(chart, uses::rate);
        case "daily:commands" ->
            eachDay(chart, (day, token, shown) -> uses.rate(day, "commands." + token, shown));
        case "components" -> new ComponentChecks(this).chart(chart);
        case "jobs" -> groups.tally(chart);
        default -> groups.bars(chart);
      }
    }
    product
        .path("trends")
        .forEach(chart -> groups.overTime(text(chart, "id").replace("trend:", ""), chart));
    product.path("crosses").forEach(groups::cross);
    product.path("totals").forEach(groups::sums);
    product.path("uses").forEach(uses::use);
    product.path("tallies").forEach(uses::unused);
    product.path("changes").forEach(new ChangeChecks(this)::sentence);
    risks.exposure(product.path("exposure"));
  }

  /** Judges one number of a chart over time. */
  interface DayCheck {
    void judge(LocalDate day, String series, JsonNode shown);
  }

  /** No day is skipped, and one without a message, or one that must not be shown, has no figure. */
  void eachDay(JsonNode chart, DayCheck check) {
    var day = LocalDate.parse(chart.at("/rows/0/0").asString());
    for (var row : chart.path("rows")) {
      verdict.require(row.get(0).asString().equals(day.toString()), "a skipped day before", row);
      for (var at = 1; at < row.size(); at++) {
        if (row.get(at).isNumber()) {
          verdict.require(!world.on(day).isEmpty(), "a figure in a gap", row);
          check.judge(day, chart.path("columns").get(at).asString(), row.get(at));
        }
      }
      day = day.plusDays(1);
    }
  }

  JsonNode chart(String id) {
    return find(product.path("charts"), "id", id);
  }

  /** Returns the total of the first screen, which other checks hold against the truth. */
  long total(Active.Unit of) {
    return of == Active.Unit.NODES
        ? allNodes
        : Stream.of("installations", "tests")
            .mapToLong(id -> find(product.path("headlines"), "id", id).path("number").asLong(0))
            .sum();
  }

  /** Returns a point of a chart over time, which is missing if the chart lacks it. */
  JsonNode point(String id, LocalDate day, String series) {
    var chart = chart(id);
    var column =
        chart.path("columns").valueStream().map(JsonNode::asString).toList().indexOf(series);
    return chart.path("rows").path(labels(chart).indexOf(day.toString())).path(column);
  }

  /** Missing if there is none. */
  static JsonNode find(JsonNode several, String key, String value) {
    return several
        .valueStream()
        .filter(each -> text(each, key).equals(value))
        .findAny()
        .orElse(several.path(-1));
  }

  static List<String> labels(JsonNode chart) {
    return chart.path("rows").valueStream().map(row -> row.get(0).asString()).toList();
  }

  /** "Other" has those who are in none of the groups beside it. */
  static Predicate<Message> group(String field, String label, List<String> beside) {
    if (label.endsWith(" or other")) {
      return group(field, "other", beside.stream().filter(each -> !each.equals(label)).toList());
    }
    return label.equals("other")
        ? beside.stream()
            .map(each -> Message.inGroup(field, each))
            .reduce(_ -> false, Predicate::or)
            .negate()
        : Message.inGroup(field, label);
  }
}
