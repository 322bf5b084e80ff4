package dev.usagetelemetry.cli.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.usagetelemetry.cli.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VendorFactsTest {

  private static final String FACTS =
      """
      {
        // as agreed in March
        "controller": "Example Ltd",
        "contact": " privacy@example.com ",
        "purpose": "To decide what to maintain",
        "retention": "13 months"
      }
      """;

  @TempDir Path folder;

  @Test
  void reads_facts_with_a_comment_as_a_profile_is_read() throws Exception {
    var facts = read("\ufeff" + FACTS);
    assertThat(facts.values()).containsEntry("controller", "Example Ltd");
    assertThat(facts.values()).containsEntry("contact", "privacy@example.com");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "13 months"             | "13 months", "purpose": "X" | facts.json:6: "purpose" appears twice in one object
          "13 months"             | "13 months",                | facts.json:7: a comma with nothing after it
          "controller": "Example Ltd" | “controller”: "Example Ltd" | facts.json:3: expected a key in double quotes
          "contact"               | "contakt"                   | facts.json:4: "contakt" is not a known key, did you mean "contact"?
          "13 months"             | 13                          | facts.json:6: "retention" must be a non-empty string
          "retention": "13 months" | "access": "nobody"         | facts.json: "retention" is missing: how long it is stored
          """)
  void names_the_line_that_is_unclear(String part, String typed, String problem) {
    assertThatExceptionOfType(Command.Failed.class)
        .isThrownBy(() -> read(FACTS.replace(part, typed)))
        .withMessage("the facts " + problem);
  }

  private VendorFacts read(String text) throws Exception {
    return VendorFacts.of(Files.writeString(folder.resolve("facts.json"), text).toFile());
  }
}
