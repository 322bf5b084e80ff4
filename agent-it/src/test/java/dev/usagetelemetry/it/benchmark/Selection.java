package dev.usagetelemetry.it.benchmark;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The part of the comparison that a run makes. Only a complete run updates the documents.
 *
 * @param only names of programs ({@code hello}, {@code tomcat}, {@code spring-boot}, {@code
 *     hooks}), of agents ({@code ours}, {@code jmx_exporter}, ...) and feature releases of JDKs; if
 *     a kind is not named, all of that kind run
 */
record Selection(Duration atMost, List<String> only) {

  private static final List<String> PROGRAMS = List.of("hello", "tomcat", "spring-boot", "hooks");

  /** Reads {@code -Dbenchmark.minutes=2 -Dbenchmark.only=tomcat,ours,17}. */
  static Selection ofThisRun() {
    return new Selection(
        Duration.ofMinutes(Integer.getInteger("benchmark.minutes", 45)),
        Stream.of(System.getProperty("benchmark.only", "").split(",", -1))
            .filter(word -> !word.isBlank())
            .toList());
  }

  boolean isComplete() {
    return only.isEmpty();
  }

  boolean includes(Program program) {
    return includes(program.id(), PROGRAMS::contains);
  }

  boolean includes(int feature) {
    return includes(Integer.toString(feature), word -> word.matches("\\d+"));
  }

  boolean includes(ComparedAgent attached) {
    var words = ComparedAgent.COMPARED.stream().map(Selection::word).toList();
    return includes(word(attached), words::contains);
  }

  private static String word(ComparedAgent attached) {
    return attached.name().toLowerCase(Locale.ROOT);
  }

  private boolean includes(String word, Predicate<String> isOfItsKind) {
    return only.contains(word) || only.stream().noneMatch(isOfItsKind);
  }
}
