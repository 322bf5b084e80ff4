package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.profile.Jsonc.Obj;
import dev.usagetelemetry.profile.Jsonc.Str;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

class JsoncReaderTest {

  private static final JsonMapper JACKSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  @Test
  void records_the_line_of_each_value() throws Exception {
    var read =
        (Obj)
            JsoncReader.read(
                """
                // a comment
                {
                  "a": "x", /* another
                  one */ "b":
                    ["y"]
                }
                """);
    assertThat(read.line()).isEqualTo(2);
    assertThat(read.members().get("a")).isEqualTo(new Str(3, "x"));
    assertThat(Objects.requireNonNull(read.members().get("b")).line()).isEqualTo(5);
  }

  @Test
  void rejects_deep_nesting_without_a_stack_overflow() {
    assertThatThrownBy(() -> JsoncReader.read("[".repeat(100_000)))
        .isInstanceOf(ProfileException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "{",
        "}",
        "[",
        "]",
        "{}",
        "[]",
        "{} {}",
        "[1,]",
        "{\"a\":1,}",
        "[,1]",
        "\"a",
        "'a'",
        "\"\\u00e9\\n\\\"\"",
        "\"\\x\"",
        "\"\\u00g0\"",
        "\"\t\"",
        "0",
        "-0",
        "01",
        "-",
        "1.",
        ".5",
        "1.5e+3",
        "1e",
        "true",
        "tru",
        "null",
        "nul",
        "NaN",
        "{\"a\" 1}",
        "{a:1}",
        "/* x",
        "// x\n1",
        "1 // x",
        "/**/ 1 /**/",
        "# x\n1",
        "[1 2]",
        "{\"a\":{\"b\":[1,2,{\"c\":null}]}}",
        "\u00a01",
      })
  void accepts_exactly_what_jackson_accepts(String text) {
    assertThat(readerAccepts(text)).as(text).isEqualTo(jacksonAccepts(text));
  }

  @Test
  void agrees_with_jackson_on_randomly_damaged_documents() {
    var random = new Random(20261123);
    var document =
        "{\"id\": \"x\", // c\n \"n\": [1, -2.5e3, true, null, \"a\\u0041\\n\"], /* d */ \"o\": {}}";
    var parts = "{}[]\",:/*\\ nut0-1.eE+\n'";
    for (var i = 0; i < 20_000; i++) {
      var text = new StringBuilder(document);
      for (var j = 0; j <= random.nextInt(3); j++) {
        var at = random.nextInt(text.length());
        var part = parts.charAt(random.nextInt(parts.length()));
        switch (random.nextInt(3)) {
          case 0 -> text.setCharAt(at, part);
          case 1 -> text.insert(at, part);
          default -> text.deleteCharAt(at);
        }
      }
      assertThat(readerAccepts(text.toString()))
          .as(text.toString())
          .isEqualTo(jacksonAccepts(text.toString()));
    }
  }

  private static boolean readerAccepts(String text) {
    try {
      JsoncReader.read(text);
      return true;
    } catch (ProfileException refused) {
      return false;
    }
  }

  private static boolean jacksonAccepts(String text) {
    try {
      return !JACKSON.readTree(text).isMissingNode();
    } catch (JacksonException refused) {
      return false;
    }
  }
}
