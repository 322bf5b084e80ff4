package dev.usagetelemetry.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DocumentsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "O'Neil $HOME; O'Neil $HOME",
        "100% %s; 100% %s",
        "AT&T; AT&T",
        "'R&D &lt; x'; 'R&D \\&lt; x'",
        "see https://example.com/a_b; see https://example.com/a_b",
        "_loud_; \\_loud\\_",
        "[a](b); \\[a\\](b)",
        "a \\ b; a \\\\ b",
        "# One; \\# One",
        "1. One; 1\\. One",
        "- One; \\- One",
        "3.5 billion; 3.5 billion",
      })
  void a_text_shows_in_markdown_as_it_was_typed(String text, String markdown) {
    assertThat(Documents.markdown(text)).isEqualTo(markdown);
  }
}
