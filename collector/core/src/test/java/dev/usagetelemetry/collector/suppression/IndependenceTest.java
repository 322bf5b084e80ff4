package dev.usagetelemetry.collector.suppression;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hiding small groups is a promise, so a reviewer has to read this package and no chart. */
class IndependenceTest {

  private static final Pattern USED =
      Pattern.compile("import dev\\.usagetelemetry\\.collector\\.(\\w+)");

  @ParameterizedTest
  @CsvSource({
    "suppression, duckdb identity logic population schema",
    "identity, duckdb schema store",
    "population, duckdb identity schema store",
    "estimate, population"
  })
  void a_package_uses_only_those_below_it(String name, String below) throws IOException {
    var used = new TreeSet<String>();
    try (var files = Files.list(Path.of("src/main/java/dev/usagetelemetry/collector", name))) {
      for (var file : files.toList()) {
        USED.matcher(Files.readString(file)).results().forEach(each -> used.add(each.group(1)));
      }
    }
    used.remove(name);
    assertThat(used).containsExactly(below.split(" "));
  }
}
