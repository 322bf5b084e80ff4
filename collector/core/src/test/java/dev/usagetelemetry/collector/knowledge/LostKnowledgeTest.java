package dev.usagetelemetry.collector.knowledge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.ExpectedWarnings;
import dev.usagetelemetry.collector.knowledge.Flaw.Kind;
import dev.usagetelemetry.collector.knowledge.Shop.Outputs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Begins with fleets whose risks are known, and takes away one piece of knowledge at a time. A risk
 * may then become unknown, but no output may call it "none", "supported", "No use seen" or 0.
 */
class LostKnowledgeTest {

  private static final int FLEETS = Integer.getInteger("knowledge.fleets", 2);
  private static final int MIN_GROUP = 5;
  private static final List<Flaw> ONE_OF_EACH = List.of(Flaw.values());

  @TempDir Path folder;

  @Test
  void with_all_knowledge_each_flaw_is_found_and_nothing_else() throws Exception {
    var said = new Shop(folder).publish(ONE_OF_EACH, 1);

    for (var flaw : ONE_OF_EACH) {
      var row = row(said, flaw + "-" + ONE_OF_EACH.indexOf(flaw));
      assertThat(row).contains(flaw.kind == Kind.ADVISORY ? "critical: " : "none known");
      assertThat(row)
          .contains(flaw.kind == Kind.SUPPORT || flaw.kind == Kind.JAVA ? "ended: " : "supported");
      assertThat(row).doesNotContain("not checked");
    }
    assertThat(row(said, "NONE-0")).contains("checked: Shop, Netty, Engine, Logger, Apache Tomcat");
    assertThat(row(said, "VULNERABLE_LISTED_LIBRARY-5"))
        .contains("critical: CVE-2026-5", "in logger");
    assertThat(said.figures().at("/products/0/deprecations").valueStream())
        .hasSize(3)
        .allMatch(feature -> feature.at("/weeks/0/users").asInt(0) == 1);
    assertThat(
            said.notices()
                .path("components")
                .valueStream()
                .map(each -> each.path("product").asString()))
        .contains("configuration.engineVersion", "libraries.Logger", "libraries.Parser");
  }

  @Test
  void with_all_knowledge_a_fleet_without_a_flaw_is_cleared() throws Exception {
    var said = new Shop(folder).publish(List.of(Flaw.NONE, Flaw.NONE), 1);

    assertThat(samples(said, "exposure", "state=\"affected\",severity=\"\"")).containsExactly(0.0);
    assertThat(samples(said, "services", "\"unsupported\",answer=\"yes\"")).containsExactly(0.0);
    assertThat(samples(said, "deprecated_users", "")).containsExactly(0.0, 0.0, 0.0);
    assertThat(entry(said, "commands.Later")).contains("No use seen");
  }

  @Test
  void a_token_that_an_opt_in_may_withhold_is_unknown_and_the_page_says_why() throws Exception {
    var shop = new Shop(folder);
    Loss.THE_CONSENT_TO_LATER_TOKENS.change.accept(shop);

    var said = shop.publish(List.of(Flaw.USES_A_LATER_TOKEN), 1);

    assertThat(entry(said, "commands.Later")).contains("Unknown", "withholds the newer tokens");
    assertThat(entry(said, "commands.Old")).contains("No use seen");
  }

  @Test
  @ExpectedWarnings("was skipped")
  void a_damaged_day_that_holds_the_risks_clears_no_output() throws Exception {
    judge(Loss.THE_DAY_ON_WHICH_A_RISK_BEGAN, ONE_OF_EACH, 1);
  }

  @Test
  @ExpectedWarnings("was skipped")
  void a_service_is_not_clear_while_a_damaged_day_may_hide_one_of_its_nodes() throws Exception {
    var shop = new Shop(folder);
    shop.isLost = Flaw.VULNERABLE_PRODUCT::equals;
    shop.cleanDay = Shop.TODAY;
    shop.hasSecondNode = true;

    var said = shop.publish(List.of(Flaw.VULNERABLE_PRODUCT), 1);

    judgeService(said, Flaw.VULNERABLE_PRODUCT, "VULNERABLE_PRODUCT-0");
    assertThat(row(said, "VULNERABLE_PRODUCT-0")).contains("not checked: unreadable messages");
    assertThat(samples(said, "services", "\"exposed\",answer=\"unknown\"")).containsExactly(1.0);
  }

  @Test
  @ExpectedWarnings("was skipped")
  void a_service_that_has_reported_since_a_damaged_day_is_clear_but_the_fleet_is_not()
      throws Exception {
    var shop = new Shop(folder);
    Loss.THE_ONLY_DAY_OF_A_SERVICE.change.accept(shop);

    var said = shop.publish(List.of(Flaw.NONE, Flaw.VULNERABLE_PRODUCT), 1);

    assertThat(row(said, "NONE-0")).contains("none known", "supported");
    for (var metric : List.of("services", "fleet_nodes")) {
      assertThat(samples(said, metric, "\"exposed\""))
          .as("only the noes of %s", metric)
          .containsExactly(1.0);
    }
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(ints = {1, MIN_GROUP})
  void a_day_in_the_future_changes_no_output_except_for_a_note(int minGroup) throws Exception {
    var outputs = new ArrayList<Outputs>();
    for (var hasFutureDay : List.of(false, true)) {
      var shop = new Shop(Files.createTempDirectory(folder, "shop"));
      shop.hasFutureDay = hasFutureDay;
      shop.withMessageTables = minGroup == 1;
      outputs.add(shop.publish(ONE_OF_EACH, minGroup));
    }
    var right = outputs.get(0);
    var said = outputs.get(1);

    assertThat(said.metrics()).isEqualTo(right.metrics());
    assertThat(said.rows()).containsExactlyInAnyOrderElementsOf(right.rows());
    var notes = said.figures().withArrayProperty("notes");
    var note = notes.remove(0);
    assertThat(note.path("cause").asString()).isEqualTo("FUTURE_DAYS");
    assertThat(note.path("words").asString()).contains(Shop.FUTURE.toString());
    assertThat(notes).isEqualTo(right.figures().withArrayProperty("notes"));
    assertThat(said.figures()).isEqualTo(right.figures());
    var shownNote = "<p role=\"note\"><b>Note:</b> " + note.path("words").asString() + "</p>";
    assertThat(body(said)).contains(shownNote);
    assertThat(body(said).replace(shownNote, "")).isEqualTo(body(right));
  }

  private static String body(Outputs said) {
    return said.page().substring(0, said.page().indexOf("<script type=")).replace("&#39;", "'");
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource
  @ExpectedWarnings(optional = "was skipped")
  void no_loss_turns_a_risk_into_good_news(Loss loss) throws Exception {
    judge(loss, ONE_OF_EACH, 1);
    for (var seed = 0; seed < FLEETS; seed++) {
      var minGroup = seed % 2 == 0 ? MIN_GROUP : 1;
      judge(loss, fleet(new Random(100L * loss.name().hashCode() + seed), minGroup), minGroup);
    }
  }

  /**
   * A total can fall to 0 only if a loss hides every flaw of a kind, so a fleet has one of each.
   */
  private static List<Flaw> fleet(Random random, int minGroup) {
    var services = new ArrayList<Flaw>();
    for (var kind : Kind.values()) {
      var flaws = ONE_OF_EACH.stream().filter(flaw -> flaw.kind == kind).toList();
      var flaw = flaws.get(random.nextInt(flaws.size()));
      services.addAll(Collections.nCopies(1 + random.nextInt(3 * minGroup), flaw));
    }
    Collections.shuffle(services, random);
    return services;
  }

  private void judge(Loss loss, List<Flaw> services, int minGroup) throws Exception {
    var shop = new Shop(Files.createTempDirectory(folder, "shop"));
    loss.change.accept(shop);
    var said = shop.publish(services, minGroup);

    var hasRows = minGroup == 1 && loss != Loss.THE_ONLY_DAY_OF_A_SERVICE;
    for (var at = 0; hasRows && at < services.size(); at++) {
      judgeService(said, services.get(at), services.get(at) + "-" + at);
    }
    judgeTotals(said, services, minGroup == 1 ? 0 : minGroup);
    services.stream()
        .map(Flaw::feature)
        .filter(name -> !name.isEmpty())
        .distinct()
        .forEach(name -> judgeUse(said, name));
    assertThat(
            Stream.concat(
                Stream.of(said.notices()), said.notices().path("components").valueStream()))
        .as("each part of Shop has an advisory, so no whole list of them is without a range")
        .noneMatch(part ->
            part.has("advisories")
                && !part.has("incomplete")
                && part.findValue("introduced") == null);
  }

  private static void judgeService(Outputs said, Flaw flaw, String name) {
    var label = "service=\"%s\"".formatted(name);
    var row =
        rows(said, "services")
            .filter(each -> each.path("service").asString().equals(name))
            .findAny()
            .orElseThrow();
    if (flaw.kind == Kind.ADVISORY) {
      assertThat(row(said, name))
          .doesNotContain("none known")
          .containsPattern("critical: |not checked: ");
      assertThat(row.path("advisories").asInt(-1)).as("%s", row).isNotZero();
      assertThat(samples(said, "service_advisories", label)).as(name).doesNotContain(0.0);
    } else if (flaw.kind == Kind.SUPPORT || flaw.kind == Kind.JAVA) {
      assertThat(row(said, name)).doesNotContain("supported");
      assertThat(row.path("support").asString()).as("%s", row).isNotEqualTo("supported");
      assertThat(samples(said, "service_support", label + ",support=\"supported\""))
          .as(name)
          .isEmpty();
    }
  }

  /**
   * No count of the bad ones is 0, and no count of the good ones is more than their true number.
   */
  private static void judgeTotals(Outputs said, List<Flaw> services, int rounding) {
    Predicate<Flaw> isExposed = flaw -> flaw.kind == Kind.ADVISORY;
    Predicate<Flaw> isUnsupported = flaw -> flaw.kind == Kind.SUPPORT;
    Predicate<Flaw> hasOldJava = flaw -> flaw.kind == Kind.JAVA;
    record Question(String metric, String labels, String yes, String no, Predicate<Flaw> truth) {}
    var yes = "\",answer=\"yes\"";
    var no = "\",answer=\"no\"";
    for (var question :
        List.of(
            new Question(
                "exposure", "state=\"", "affected\",severity=\"\"", "unaffected", isExposed),
            new Question(
                "exposure", "state=\"", "affected\",severity=\"critical", "unaffected", isExposed),
            new Question("fleet_nodes", "\"exposed", yes, no, isExposed),
            new Question("fleet_nodes", "\"unsupported", yes, no, isUnsupported),
            new Question("fleet_nodes", "\"unsupported_java", yes, no, hasOldJava),
            new Question("services", "\"exposed", yes, no, isExposed),
            new Question("services", "\"unsupported", yes, no, isUnsupported.or(hasOldJava)))) {
      var good = services.stream().filter(question.truth().negate()).count();
      assertThat(samples(said, question.metric(), question.labels() + question.yes()))
          .as("%s", question)
          .doesNotContain(0.0);
      assertThat(samples(said, question.metric(), question.labels() + question.no()))
          .as("%s", question)
          .allMatch(count -> count <= (double) (good + rounding));
    }
    assertThat(said.page())
        .doesNotContain("data-statement=\"CLEAR\"")
        .doesNotContainPattern("data-services=\"\\w+\" class=\"clear\"")
        .doesNotContainPattern("data-(services|answer)=\"(exposed|unsupported)\"[^>]*><b>0\\b");
    assertThat(
            said.figures().findValues("services").stream()
                .flatMap(each -> each.findValues("yes").stream()))
        .noneMatch(count -> count.asInt(-1) == 0);
    assertThat(samples(said, "headline", "versions.affected\"")).doesNotContain(0.0);
    assertThat(samples(said, "headline", "versions.unsupported_with_components\""))
        .doesNotContain(0.0);
    assertThat(
            rows(said, "exposure")
                .filter(row ->
                    row.path("state").asString().equals("affected")
                        && Set.of("", "critical").contains(row.path("severity").asString(""))))
        .noneMatch(row -> row.path("count").asInt(-1) == 0);
    assertThat(
            rows(said, "fleet_answers")
                .filter(row ->
                    Set.of("exposed", "unsupported").contains(row.path("question").asString())))
        .noneMatch(row -> row.path("nodes").asInt(-1) == 0);
  }

  private static void judgeUse(Outputs said, String feature) {
    assertThat(entry(said, feature)).as(feature).doesNotContain("No use seen", "none of");
    for (var metric :
        List.of(
            "deprecated_users",
            "deprecated_users_percent",
            "deprecated_period_users",
            "feature_users",
            "feature_uses_per_day")) {
      assertThat(samples(said, metric, '"' + feature + '"'))
          .as("%s of %s", metric, feature)
          .doesNotContain(0.0);
    }
    assertThat(said.rows())
        .filteredOn(
            row -> row.path("feature").asString(row.path("field").asString("")).equals(feature))
        .noneMatch(row -> row.path("users").asInt(-1) == 0);
    assertThat(said.figures().at("/products/0/tallies/0/unused").valueStream())
        .noneMatch(token -> feature.equals("commands." + token.asString()));
  }

  private static Stream<JsonNode> rows(Outputs said, String table) {
    return said.rows().stream().filter(row -> row.path("table").asString().equals(table));
  }

  private static List<Double> samples(Outputs said, String metric, String labels) {
    return said.metrics()
        .lines()
        .filter(line -> line.startsWith("usage_telemetry_" + metric + "{") && line.contains(labels))
        .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
        .toList();
  }

  /** The words in the row of a service. */
  private static String row(Outputs said, String service) {
    var row = words(said, ">" + service + "<.*?</tr>");
    assertThat(row).as(service).isNotEmpty();
    return row;
  }

  /** The words about a deprecated feature; empty if no schema has it. */
  private static String entry(Outputs said, String feature) {
    return words(said, "<li data-feature=\"" + Pattern.quote(feature) + "\".*?</li>");
  }

  private static String words(Outputs said, String html) {
    var found = Pattern.compile(html, Pattern.DOTALL).matcher(said.page());
    return found.find() ? found.group().replaceAll("<[^>]*>", " ") : "";
  }
}
