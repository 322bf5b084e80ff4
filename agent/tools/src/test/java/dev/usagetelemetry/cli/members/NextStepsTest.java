package dev.usagetelemetry.cli.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.cli.check.Shop;
import dev.usagetelemetry.cli.check.Turnstile;
import dev.usagetelemetry.cli.classfile.ClassFiles;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class NextStepsTest {

  @Test
  void lists_only_the_fields_and_reading_methods_of_a_class() throws Exception {
    var steps =
        NextSteps.fromClass(
            Shop.class.getName(), ClassFiles.in(List.of(Path.of("target/test-classes"))));

    assertThat(steps.get(0).steps().entrySet())
        .map(step -> step.getKey() + " : " + step.getValue())
        .contains(
            ".name : java.lang.String",
            ".getMaxCustomers() : int",
            ".lengthOf(String) : int",
            "static(dev.usagetelemetry.cli.check.Shop).DOORS : int",
            ".shelves() : java.util.Collection<dev.usagetelemetry.cli.check.Shop$Shelf>")
        .as("constructors, void and synthetic methods")
        .noneMatch(step -> step.matches("\\.(open|close|<init>|\\w*\\$).*"));
  }

  @Test
  void offers_no_method_that_acts_by_its_name_or_by_its_body() throws Exception {
    var steps =
        NextSteps.fromClass(
            Turnstile.class.getName(), ClassFiles.in(List.of(Path.of("target/test-classes"))));

    assertThat(steps.get(0).steps()).containsOnlyKeys(".meter", ".others", ".seen", ".seen()");
  }
}
