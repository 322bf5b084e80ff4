package dev.usagetelemetry.collector.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.collector.server.Access;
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
    assertThat(CommandLine.populateCommand(new ListenOptions(), "--bind", bind).server().url(80))
        .isEqualTo(url);
  }

  @ParameterizedTest
  @CsvSource({"0.0.0.0, 127.0.0.1", "::, ::1", "[::], [::1]"})
  void an_own_fleet_needs_the_password_beyond_loopback(String open, String loopback) {
    var options = CommandLine.populateCommand(new ListenOptions(), "--bind", open);

    assertThatThrownBy(() -> options.listening(true)).hasMessageContaining(Access.PASSWORD);
    assertThat(options.listening(false).isLoopback()).isFalse();
    assertThat(
            CommandLine.populateCommand(new ListenOptions(), "--bind", loopback)
                .listening(true)
                .isLoopback())
        .isTrue();
  }
}
