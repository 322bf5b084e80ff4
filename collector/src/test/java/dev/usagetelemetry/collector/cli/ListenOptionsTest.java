package dev.usagetelemetry.collector.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ListenOptionsTest {

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, http://127.0.0.1:80/",
    "::1, http://[::1]:80/",
    "[::1], http://[::1]:80/"
  })
  void the_address_is_printed_as_a_url(String bind, String url) {
    assertThat(CommandLine.populateCommand(new ListenOptions(), "--bind", bind).url(80))
        .isEqualTo(url);
  }
}
