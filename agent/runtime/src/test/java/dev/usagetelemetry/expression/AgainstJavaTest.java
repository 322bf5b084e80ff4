package dev.usagetelemetry.expression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.expression.Questions.Question;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import net.jqwik.api.statistics.StatisticsReport.StatisticsReportMode;
import org.jspecify.annotations.Nullable;

/** Compares expressions on random servers with answers that are computed in plain Java. */
@StatisticsReport(StatisticsReportMode.OFF)
class AgainstJavaTest {

  /** The switch of one node of a server, which may be unreadable. */
  record Node(@Nullable Boolean reports, boolean isBroken) {
    @Nullable Boolean isReporting() {
      if (isBroken) {
        throw new IllegalStateException();
      }
      return reports;
    }
  }

  @Provide
  Arbitrary<Question> questions() {
    return Arbitraries.randomValue(random -> new Questions(random.nextLong()).draw());
  }

  @Property(tries = 6_000, seed = "17", shrinking = ShrinkingMode.OFF)
  void a_field_has_the_answer_of_java_or_is_left_out(@ForAll("questions") Question question) {
    var value = sent(question);
    if (value != null) {
      assertThat(value).as("%s", question).isEqualTo(question.inJava());
    }
    // An agent that left everything out would never be wrong.
    Statistics.collect(value != null || question.inJava() == null);
    Statistics.coverage(answered -> answered.check(true).percentage(percent -> percent > 80));
  }

  @Property(tries = 6_000, seed = "17", shrinking = ShrinkingMode.OFF)
  void an_opt_out_never_sends_where_java_says_no(@ForAll("questions") Question question) {
    var condition = question.condition();
    if (condition != null && sends(condition, question.server())) {
      assertThat(question.inJava()).as("%s", question).isEqualTo(false);
    }
  }

  @Provide
  Arbitrary<Node> node() {
    return Arbitraries.of(
        new Node(true, false), new Node(false, false), new Node(null, false), new Node(null, true));
  }

  @Provide
  Arbitrary<List<Node>> nodes() {
    return node().list();
  }

  /** The truth tries both values for the nodes that cannot be read. */
  @Property(tries = 200, seed = "17")
  void an_opt_out_sends_only_if_it_would_whatever_an_unreadable_element_says(
      @ForAll("nodes") @Size(min = 1, max = 4) List<Node> nodes) {
    var isOneOff = false;
    var areAllOff = false;
    for (var unreadable : List.of(true, false)) {
      var switches = new ArrayList<Boolean>();
      nodes.forEach(node -> switches.add(Objects.requireNonNullElse(node.reports(), unreadable)));
      isOneOff |= switches.contains(false);
      areAllOff |= !switches.contains(true);
    }
    assertThat(sends("any(server, not it.isReporting())", nodes)).isEqualTo(!isOneOff);
    assertThat(sends("not all(server, it.isReporting())", nodes)).isEqualTo(!isOneOff);
    assertThat(sends("count(server[where not it.isReporting()]) > 0", nodes)).isEqualTo(!isOneOff);
    assertThat(sends("false in server[*].reports", nodes)).isEqualTo(!isOneOff);
    assertThat(sends("any(server[*].reports, not it)", nodes)).isEqualTo(!isOneOff);
    assertThat(sends("all(server, not it.isReporting())", nodes)).isEqualTo(!areAllOff);
    assertThat(sends("none(server, it.isReporting())", nodes)).isEqualTo(!areAllOff);
    assertThat(sends("count(server[where it.isReporting()]) = 0", nodes)).isEqualTo(!areAllOff);
    assertThat(sends("none(server[*].reports, it)", nodes)).isEqualTo(!areAllOff);
  }

  private static @Nullable Object sent(Question question) {
    var profile =
        OneServer.profile(
            "\"message\": { \"it\": { " + question.field() + ", \"about\": \"A\" } }");
    Field field = Profile.fieldsOf(profile.message()).values().iterator().next();
    try {
      var reading = OneServer.readings(profile, question.server()).read(field);
      if (reading == null) {
        return null;
      }
      return field.kind() instanceof FieldKind.Flag ? reading.flag() : (Object) reading.whole();
    } catch (ReadingFailed leftOut) {
      return null;
    }
  }

  private static boolean sends(String optOut, Object server) {
    var profile =
        OneServer.profile("\"optOut\": { \"if\": \"" + optOut + "\", \"setting\": \"s\" }");
    try {
      return !OneServer.readings(Purpose.SWITCH, profile, server).holds(profile.optOut());
    } catch (ReadingFailed heldBack) {
      return false;
    }
  }
}
