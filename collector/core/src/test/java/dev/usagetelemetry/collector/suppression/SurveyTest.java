package dev.usagetelemetry.collector.suppression;

import static dev.usagetelemetry.collector.suppression.Headcounts.servers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.logic.Ternary;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SurveyTest {

  @ParameterizedTest
  @CsvSource({
    // yes, unknown, no, completeness, and then the yeses and the unknown ones as they are shown
    "0, 0, 5, COMPLETE,   0, 0",
    "0, 1, 5, COMPLETE,    , 1",
    "0, 0, 5, INCOMPLETE,  ,  ",
    "0, 0, 0, COMPLETE,    , 0",
    "2, 1, 5, COMPLETE,   2, 1",
    "2, 0, 5, INCOMPLETE, 2,  "
  })
  void a_zero_needs_everybodys_answer_and_all_messages(
      int yes, int unknown, int no, Completeness completeness, Long shownYes, Long shownUnknown) {
    var sum =
        Survey.sum(
            List.of(
                Survey.unanimous(Ternary.YES, new Figure(yes)),
                Survey.unanimous(Ternary.UNKNOWN, new Figure(unknown)),
                Survey.unanimous(Ternary.NO, new Figure(no))),
            completeness);

    for (var survey : List.of(sum, partition(1, yes, unknown, no).survey(completeness))) {
      assertThat(count(survey.yes())).isEqualTo(shownYes);
      assertThat(count(survey.unknown())).isEqualTo(shownUnknown);
      assertThat(survey.isAllClear()).isEqualTo(Long.valueOf(0).equals(shownYes));
    }
  }

  @Test
  void one_incomplete_part_makes_a_sum_incomplete() {
    var parts =
        List.of(
            partition(1, 0, 0, 5).survey(Completeness.COMPLETE),
            partition(1, 0, 0, 5).survey(Completeness.INCOMPLETE));

    assertThat(Survey.sum(parts, Completeness.COMPLETE).yes().isUnknown()).isTrue();
  }

  @Test
  void an_empty_part_of_the_yeses_is_unknown_while_anybody_has_not_answered() {
    var parts = List.of(group(0), group(2));

    assertThat(partition(1, 2, 0, 5).divideYes(parts, Completeness.COMPLETE))
        .map(each -> count(each.yes()))
        .containsExactly(0L, 2L);
    assertThat(partition(1, 2, 1, 5).divideYes(parts, Completeness.COMPLETE))
        .map(each -> count(each.yes()))
        .containsExactly(null, 2L);
  }

  @Test
  void a_zero_is_unknown_only_if_replaced_servers_have_a_kind_of_risk_that_no_active_one_has() {
    var nobody = partition(1, 0, 0, 5).survey(Completeness.COMPLETE);

    assertThat(nobody.besideReplaced(Set.of("low"), Set.of("low")).isAllClear()).isTrue();
    assertThat(nobody.besideReplaced(Set.of("low"), Set.of("high")).yes().isUnknown()).isTrue();
  }

  private static Partition partition(int minGroup, int yes, int unknown, int no) {
    return new Threshold(minGroup).partition(List.of(group(yes), group(unknown), group(no)));
  }

  private static Partition.Group group(int installations) {
    return new Partition.Group(servers(installations), List.of());
  }

  private static @Nullable Long count(Proportion share) {
    var count = share.count();
    return count == null ? null : count.number().longValue();
  }
}
