package dev.usagetelemetry.collector.suppression;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.codeUnits;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.constructors;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Export;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.chart.Point;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.days.FleetGaps;
import dev.usagetelemetry.collector.figures.days.Gaps;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature;
import dev.usagetelemetry.collector.figures.exposure.Exposure;
import dev.usagetelemetry.collector.figures.fields.Total;
import dev.usagetelemetry.collector.figures.inventory.Inventory;
import dev.usagetelemetry.collector.figures.services.Services;
import dev.usagetelemetry.collector.figures.use.Tally;
import dev.usagetelemetry.collector.figures.use.Use;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Architecture tests: a number reaches an output only through a rule of this package. */
class GateTest {

  private static final String ROOT = "dev.usagetelemetry.collector";
  private static final String FIGURES = ROOT + ".figures";

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages(ROOT);

  @Test
  void only_this_package_makes_a_figure() {
    constructors()
        .that()
        .areDeclaredInClassesThat()
        .belongToAnyOf(Figure.class, Breakdown.class, Sum.class, RoundedSum.class)
        .should()
        .notBePublic()
        .check(CLASSES);
    codeUnits()
        .that()
        .areDeclaredIn(Figure.class)
        .and()
        .haveModifier(JavaModifier.STATIC)
        .should()
        .notBePublic()
        .allowEmptyShould(true)
        .check(CLASSES);
  }

  @Test
  void charts_headlines_and_tables_take_no_bare_number() {
    var types =
        new ArrayList<Class<?>>(
            List.of(
                Figures.class,
                Row.class,
                Point.class,
                Inventory.class,
                Services.class,
                Chart.class,
                Headline.class,
                Use.class,
                Total.class,
                Tally.class,
                Export.class,
                Exposure.class,
                DeprecatedFeature.class));
    List.copyOf(types).stream()
        .flatMap(type -> Stream.of(type.getClasses()))
        .filter(Class::isRecord)
        .forEach(types::add);

    var ways =
        types.stream()
            .flatMap(type -> CLASSES.get(type).getCodeUnits().stream())
            .filter(unit -> !unit.getModifiers().contains(JavaModifier.PRIVATE))
            // The first takes the number of a column.
            .filter(unit -> !List.of("figure", "equals").contains(unit.getName()));

    assertThat(ways).hasSizeGreaterThan(30).filteredOn(GateTest::takesNumber).isEmpty();
  }

  private static boolean takesNumber(JavaCodeUnit unit) {
    return unit.getParameterTypes().stream()
        .flatMap(type -> type.getAllInvolvedRawTypes().stream())
        .anyMatch(type ->
            type.isPrimitive()
                || type.isAssignableTo(Number.class)
                || type.isEquivalentTo(Object.class));
  }

  @Test
  void no_chart_chooses_a_threshold_of_its_own() {
    noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + ".cli")
        .and()
        .doNotBelongToAnyOf(Threshold.class)
        .should()
        .accessTargetWhere(member(Threshold.class, "<init>"))
        .check(CLASSES);
  }

  @Test
  void no_chart_can_read_the_threshold_or_compute_with_a_figure() {
    noClasses()
        .that()
        .resideInAPackage(FIGURES + "..")
        .should()
        .accessTargetWhere(
            member(Threshold.class, "minGroup")
                .or(member(Row.class, "values"))
                .or(member(Integer.class, "parse.*"))
                .or(member(Long.class, "parse.*"))
                .or(member(Double.class, "parse.*")))
        .check(CLASSES);
    noClasses()
        .that()
        .resideInAPackage(FIGURES + "..")
        .and()
        .doNotBelongToAnyOf(Row.class)
        .should()
        .accessTargetWhere(member(Figure.class, "number"))
        .check(CLASSES);
  }

  @Test
  void only_a_survey_decides_whether_nobody_may_be_said() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(Survey.class, Proportion.class)
        .should()
        .accessTargetWhere(member(Proportion.class, "isNobody|asUnknown"))
        .check(CLASSES);
    noClasses()
        .that()
        .doNotBelongToAnyOf(Partition.class)
        .should()
        .accessTargetWhere(member(Partition.class, "get"))
        .check(CLASSES);
    noClasses()
        .that()
        .resideInAnyPackage(ROOT + ".page", ROOT + ".export", ROOT + ".alert", ROOT + ".query")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Completeness.class, Gaps.class, FleetGaps.class)
        .check(CLASSES);
  }

  @Test
  void the_outputs_read_no_message() {
    noClasses()
        .that()
        .resideInAnyPackage(ROOT + ".page", ROOT + ".export", ROOT + ".alert")
        .should()
        .dependOnClassesThat(
            JavaClass.Predicates.resideInAnyPackage(
                "java.sql",
                ROOT + ".duckdb",
                ROOT + ".folder",
                ROOT + ".store",
                ROOT + ".deletion",
                ROOT + ".topic",
                ROOT + ".estimate",
                ROOT + ".population"))
        .check(CLASSES);
  }

  /** A sentence is a string, so no type protects it. A figure formats itself with {@code %s}. */
  @Test
  void no_sentence_formats_a_bare_count() throws Exception {
    try (var files = Files.walk(Path.of("src/main/java", FIGURES.replace('.', '/')))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file))
            .as("%s", file)
            .doesNotContainPattern("%,|%(\\.\\d)?[df](%%| nodes| installations)");
      }
    }
  }

  private static DescribedPredicate<JavaAccess<?>> member(Class<?> owner, String names) {
    return describe(
        owner.getSimpleName() + "." + names,
        access -> access.getTargetOwner().isEquivalentTo(owner) && access.getName().matches(names));
  }
}
