package dev.usagetelemetry.collector;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** Checks the packages of the core. Maven already forbids a cycle between modules. */
class PackageCyclesTest {

  private static final String ROOT = "dev.usagetelemetry.collector";

  @Test
  void no_package_depends_on_itself_through_other_packages() {
    var classes =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(ROOT);

    slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(classes);
  }
}
