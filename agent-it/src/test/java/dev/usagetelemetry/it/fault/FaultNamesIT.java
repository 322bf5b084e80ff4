package dev.usagetelemetry.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** A verdict is kept under its fault's name, so two equal names would hide a failure. */
class FaultNamesIT {

  @Test
  void the_faults_of_each_family_have_unique_names() throws Exception {
    for (var family : Family.all()) {
      var names = new ArrayList<String>();
      family.courses().forEach(course -> names.addAll(course.faults()));
      assertThat(names).as(family.name()).doesNotHaveDuplicates().isNotEmpty();
    }
  }
}
