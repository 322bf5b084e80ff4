package dev.usagetelemetry.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplatesTest {

  private static final Map<String, Object> VALUES =
      Map.of("text", "a&b", "empty", "", "no", false, "list", List.of(1, 2), "in", Map.of("x", 3));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {{text}} {{{text}}} {{in.x}}                 | a+b a&b 3
          {{#text}}yes{{/text}}{{#empty}}no{{/empty}}  | yes
          {{^no}}yes{{/no}}{{^list}}no{{/list}}        | yes
          {{#list}}{{text}}{{^-last}}, {{/-last}}{{/list}} | a+b, a+b
          {{#in}}{{x}}{{text}}{{/in}}                  | 3a+b
          """)
  void fills_in_values_and_parts(String template, String filled) {
    assertThat(fill(template)).isEqualTo(filled);
  }

  @Test
  void a_tag_without_a_value_leaves_no_line_behind() {
    assertThat(fill("a\n{{#text}}\nb\n{{/text}}\nc\n")).isEqualTo("a\nb\nc\n");
  }

  @Test
  void a_mistyped_name_does_not_go_unnoticed() {
    assertThatThrownBy(() -> fill("{{texd}}")).hasMessageContaining("texd");
    assertThatThrownBy(() -> fill("{{#texd}}a{{/texd}}")).hasMessageContaining("texd");
  }

  @Test
  void a_value_is_never_read_as_a_template() {
    assertThat(
            Documents.compile("{{a}} {{{a}}}", text -> text, Documents::read)
                .execute(Map.of("a", "{{>page.css}} $1")))
        .isEqualTo("{{>page.css}} $1 {{>page.css}} $1");
  }

  private static String fill(String template) {
    return Documents.compile(template, text -> text.replace('&', '+'), Documents::read)
        .execute(VALUES);
  }
}
