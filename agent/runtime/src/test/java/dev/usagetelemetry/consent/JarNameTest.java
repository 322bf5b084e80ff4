package dev.usagetelemetry.consent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JarNameTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          shop-1.0+7_a.jar | /  | shop-1.0+7_a.jar
          my shop (1).jar  | /  | 'my shop (1).jar'
          it's $HOME.jar   | /  | 'it'\\''s $HOME.jar'
          -a.jar           | /  | ./-a.jar
          @a.jar           | /  | './@a.jar'
          a\033[2J.jar     | /  | usage-telemetry-agent.jar
          my shop (1).jar  | \\ | "my shop (1).jar"
          %PATH%.jar       | \\ | usage-telemetry-agent.jar
          """)
  void the_name_is_one_word_for_the_shell(String name, char separator, String word) {
    assertThat(Identity.shellWord(name, separator)).isEqualTo(word);
  }
}
