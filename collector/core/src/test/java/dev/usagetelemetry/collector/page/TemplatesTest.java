package dev.usagetelemetry.collector.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Escaping for HTML keeps a user's text harmless only between tags and in a quoted attribute. */
class TemplatesTest {

  static List<Path> templates() throws IOException {
    try (var files = Files.list(Path.of("src/main/resources/page"))) {
      return files.filter(file -> file.toString().endsWith(".html")).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("templates")
  void no_escaped_value_stands_in_an_unquoted_attribute_or_in_a_script(Path template)
      throws IOException {
    assertThat(Files.readString(template))
        .doesNotContainPattern("<\\w+[^<>]*\\s[\\w-]+=\\{\\{")
        .doesNotContainPattern("\\son\\w+=\"[^\"]*\\{\\{")
        .doesNotContainPattern("<(script|style)[^<]*>[^<]*(?<!\\{)\\{\\{[\\w.]");
  }
}
