package dev.usagetelemetry.collector.population;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how many count of the installations that no id follows through a week. */
class CohortsTest {

  /** Day 7 is the last one that is over, and day 8 is today. */
  private static final LocalDate DAY_0 = LocalDate.of(2027, 1, 3);

  /**
   * A cohort is DAY:KIND=NUMBER. A small letter is young, and a 2 after the kind stands for
   * processes in their second day.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a weekend hides nobody              | 5:A=40 5:B=60 6:B=60 7:B=60   | A=40 B=60
          a finished upgrade shows at once    | 6:A=100 7:B=100               | B=100
          tests do not pile up                | 5:a=30 6:a=50 7:a=20 7:B=9    | B=9 a=50
          tests of many kinds do not either   | 5:a=30 6:b=30 7:c=30          | c=30
          a process that lasts was no test    | 5:A=9 5:a=9 6:A2=9 7:A=9      | A=9
          a restart is no newcomer            | 5:A=40 5:B=60 7:B=60 7:a=40   | A=40 B=60
          nor is one of an earlier day        | 5:A=6 5:a=7 7:A=10 7:a=3      | A=10 a=3
          no rare kind is lost in a top-up    | 5:A=99 5:B=1 7:C=90           | A=9 B=1 C=90
          today adds only what is more        | 7:A=5 7:B=5 8:A=3 8:B=7 8:c=1 | A=5 B=7 c=1
          """)
  void the_last_day_is_topped_up_to_the_busiest_one(String name, String week, String expected) {
    var counted = new TreeMap<Character, Long>();
    for (var quota : Cohorts.quotas(sizes(week), DAY_0.plusDays(7), 0)) {
      var kind = (char) quota.cohort().kind();
      counted.merge(kind, quota.lasting(), Long::sum);
      counted.merge(Character.toLowerCase(kind), quota.counted() - quota.lasting(), Long::sum);
    }
    counted.values().removeIf(number -> number == 0);
    assertThat(counted.entrySet().stream().map(String::valueOf).collect(joining(" ")))
        .isEqualTo(expected);
  }

  @Test
  void short_lived_ones_that_do_not_count_are_still_listed_for_risks() {
    assertThat(Cohorts.quotas(sizes("5:a=30 7:b=50"), DAY_0.plusDays(7), 0))
        .map(quota -> quota.counted() + " of " + quota.listed())
        .containsExactly("0 of 30", "50 of 50");
  }

  private static List<Cohorts.Size> sizes(String week) {
    return Pattern.compile("(\\d):(\\w)(2?)=(\\d+)")
        .matcher(week)
        .results()
        .map(each -> {
          var kind = each.group(2).charAt(0);
          var number = Long.parseLong(each.group(4));
          var cohort =
              new Cohorts.Cohort(
                  false,
                  Character.isLowerCase(kind),
                  DAY_0.plusDays(Long.parseLong(each.group(1))),
                  Character.toUpperCase(kind));
          return new Cohorts.Size(cohort, number, each.group(3).isEmpty() ? 0 : number, 0);
        })
        .toList();
  }
}
