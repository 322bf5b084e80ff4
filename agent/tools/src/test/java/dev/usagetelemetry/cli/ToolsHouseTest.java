package dev.usagetelemetry.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.syntax.elements.ClassesShould;
import dev.usagetelemetry.entry.Premain;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of the runtime's {@code HouseTest} that hold for the tools too. */
class ToolsHouseTest {

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .importUrls(
              List.of(
                  Commands.class.getProtectionDomain().getCodeSource().getLocation(),
                  Premain.class.getProtectionDomain().getCodeSource().getLocation()));

  @Test
  void no_two_classes_of_the_jar_have_one_name() {
    assertThat(CLASSES.stream().filter(JavaClass::isTopLevelClass))
        .extracting(JavaClass::getSimpleName)
        .contains("Commands", "Premain")
        .filteredOn(name -> !name.equals("package-info"))
        .doesNotHaveDuplicates();
  }

  @Test
  void the_tools_use_nothing_of_the_entry_but_its_cleaning_of_values_and_constants() {
    noToolShould()
        .dependOnClassesThat(nameMatching("dev\\.usagetelemetry\\.entry\\.(?!Typed$).*"))
        .check(CLASSES);
  }

  @Test
  void the_tools_make_no_values_of_a_message() {
    noToolShould()
        .dependOnClassesThat(nameMatching("dev\\.usagetelemetry\\.report\\.Value(\\$.*)?"))
        .check(CLASSES);
  }

  /** A build can call them as a library. */
  @Test
  void the_tools_neither_choose_standard_output_nor_end_the_jvm() {
    noToolShould()
        .accessField(System.class, "out")
        .orShould()
        .callMethod(System.class, "exit", int.class)
        .orShould()
        .callMethod(Runtime.class, "exit", int.class)
        .orShould()
        .callMethod(Runtime.class, "halt", int.class)
        .check(CLASSES);
  }

  private static ClassesShould noToolShould() {
    return noClasses().that(resideInAPackage("dev.usagetelemetry.cli..")).should();
  }
}
