package dev.usagetelemetry.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeaderFieldTest {

  @Test
  void parses_the_opentelemetry_format() {
    assertThat(HeaderField.parse("Authorization=Basic%20YTpi+w==, X-Scope = shop%2Ceu"))
        .containsExactly(
            new HeaderField("Authorization", "Basic YTpi+w=="),
            new HeaderField("X-Scope", "shop,eu"));
  }

  @Test
  void ignores_quotes_around_a_value() {
    assertThat(HeaderField.parse("Authorization=\"Bearer abc\",'X-Key'='a%22b'"))
        .containsExactly(
            new HeaderField("Authorization", "Bearer abc"), new HeaderField("X-Key", "a\"b"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "s3cret",
        "X-Key=s3cret%0D%0AX-Other: 1",
        "X-Key=s3cret%00",
        "X-Key=s3cret%E2%82%AC",
        "X-Key=s3cret%",
        "X Key=s3cret",
        "X-Key:=s3cret",
        "=s3cret",
        "X-Key=",
        "X-Key=s3cret,",
        "Content-Length=3",
        "host=s3cret",
        "Transfer-Encoding=chunked"
      })
  void rejects_invalid_fields_without_repeating_their_value(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HeaderField.parse(text))
        .satisfies(refused -> assertThat(refused.getMessage()).doesNotContain("s3cret"));
  }

  @Test
  void does_not_show_its_value() {
    assertThat(new HeaderField("X-Key", "s3cret")).hasToString("X-Key");
  }
}
