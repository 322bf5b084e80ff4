package dev.usagetelemetry.entry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "true",
        "TRUE",
        "1",
        "yes",
        "On",
        " true ",
        "\"true\"",
        "'yes'",
        "true\r",
        "\"'1'\"",
        "\u201ctrue\u201d",
        "\ufefftrue",
        "\u00a0on\u00a0"
      })
  void says_yes_despite_quotes_and_whitespace(String value) {
    assertThat(Typed.saysYes(value)).isTrue();
    assertThat(Typed.saysNo(value)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "False", "0", "NO", "off", " 0\r\n", "\"false\"", "`off`"})
  void says_no_despite_quotes_and_whitespace(String value) {
    assertThat(Typed.saysNo(value)).isTrue();
    assertThat(Typed.saysYes(value)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "\"\"", "2", "maybe", "true false", "nein", "00", "${X}"})
  void everything_else_is_neither(String value) {
    assertThat(Typed.saysNo(value)).isFalse();
    assertThat(Typed.saysYes(value)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '~',
      value = {
        "~  Example Ltd\r~, Example Ltd",
        "\"Example Ltd\", Example Ltd",
        "~'\"Example Ltd\"'~, Example Ltd",
        "\u201eExample Ltd\u201c, Example Ltd",
        "'O'Neil Ltd', O'Neil Ltd",
        "Rock 'n', Rock 'n'",
        "'t Hart, 't Hart",
        "\"A\" and \"B\", \"A\" and \"B\"",
        "\"\", ~~"
      })
  void a_text_loses_only_the_quotes_around_all_of_it(String typed, String meant) {
    assertThat(Typed.text(typed)).isEqualTo(meant);
  }
}
