package dev.usagetelemetry.it.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usagetelemetry.it.fault.FaultCounts.Row;
import java.util.ArrayList;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;

/**
 * Checks that the campaign's document has the right number of faults, and that there are enough.
 * How many have passed, only their runs can say: see {@link FaultTable}.
 */
class SafetyPageIT {

  private static final int AT_LEAST = 250;

  @Test
  void the_document_has_the_right_number_of_faults() throws Exception {
    var families = new ArrayList<Tuple>();
    for (var family : Family.all()) {
      families.add(tuple(family.title(), family.examples(), family.size()));
    }
    assertThat(FaultCounts.parse(FaultTable.documentedTable()).rows())
        .as("run the family that differs, with -Pfaults -Dit.write-pages=true")
        .extracting(Row::title, Row::examples, Row::tried)
        .containsExactlyInAnyOrderElementsOf(families);
  }

  @Test
  void has_enough_faults_with_unique_names() throws Exception {
    var all = 0;
    for (var family : Family.all()) {
      var names = new ArrayList<String>();
      family.courses().forEach(course -> names.addAll(course.faults()));
      assertThat(names).as(family.title()).doesNotHaveDuplicates().isNotEmpty();
      all += names.size();
    }
    assertThat(all).isGreaterThanOrEqualTo(AT_LEAST);
  }
}
