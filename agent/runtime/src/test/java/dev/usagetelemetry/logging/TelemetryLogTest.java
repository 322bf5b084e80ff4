package dev.usagetelemetry.logging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TelemetryLogTest {

  private final List<String> standardError = new ArrayList<>();

  /** What nobody may have read in the server's log is on standard error, in every mode. */
  @ParameterizedTest
  @CsvSource({
    // the mode, whether the profile says that the log is on the console, how far the log gets
    "AUTO, false, LOG, disclosure message",
    "AUTO, true, LOG, disclosure message",
    "AUTO, false, LOG_AND_UNKNOWN, disclosure message",
    "AUTO, true, LOG_AND_UNKNOWN, ''",
    "AUTO, false, CONSOLE, ''",
    "AUTO, false, NOBODY, disclosure message",
    "AUTO, true, NOBODY, disclosure message",
    "ALWAYS, true, LOG, disclosure message",
    "NEVER, false, LOG, ''",
    "NEVER, false, UNKNOWN, disclosure message",
    "NEVER, false, NOBODY, disclosure message"
  })
  void prints_on_standard_error(
      ConsoleMode mode, boolean isOnConsole, Reach reach, String printed) {
    var server = new ArrayList<String>();
    var log = new TelemetryLog(text -> add(server, text, reach), this::print, mode, isOnConsole);

    assertThat(log.disclose("disclosure")).isTrue();
    assertThat(log.info(line("message"))).isTrue();
    assertThat(server).containsExactly("disclosure", "message");
    assertThat(String.join(" ", standardError)).isEqualTo(printed);
  }

  /** As on Windows, where a terminal cannot be told from the null device. */
  @Test
  void a_log_with_a_file_and_a_console_that_may_be_the_null_device_needs_no_second_copy() {
    var reach = Reach.LOG.beside(Reach.CONSOLE_OR_NULL_DEVICE);

    assertThat(
            new TelemetryLog(text -> reach, this::print, ConsoleMode.AUTO, false).info(line("a")))
        .isTrue();
    assertThat(standardError).isEmpty();
  }

  @Test
  void names_the_logger_once_if_its_level_sends_the_texts_to_standard_error() {
    var printed = new ArrayList<String>();
    var log =
        new TelemetryLog(
            text -> Reach.LOGGER_OFF,
            text -> add(printed, text, Reach.CONSOLE),
            ConsoleMode.AUTO,
            true);

    assertThat(log.disclose("first")).isTrue();
    assertThat(log.disclose("second")).isTrue();

    assertThat(printed).hasSize(3).startsWith("first").endsWith("second");
    assertThat(printed.get(1)).endsWith("set the logger usage.telemetry to INFO.");
  }

  @Test
  void fails_if_both_outputs_fail() {
    for (var mode : ConsoleMode.values()) {
      var log = new TelemetryLog(text -> Reach.NOBODY, text -> Reach.NOBODY, mode, true);

      assertThat(log.disclose("block")).isFalse();
      assertThat(log.info(line("message"))).isFalse();
    }
  }

  @Test
  void a_console_that_may_be_the_null_device_shows_nothing_and_gets_each_text_once() {
    var mayBeNull =
        new Output() {
          @Override
          public Reach write(String text) {
            return add(standardError, text, expected());
          }

          @Override
          public Reach expected() {
            return Reach.CONSOLE_OR_NULL_DEVICE;
          }
        };

    assertThat(new TelemetryLog(mayBeNull, mayBeNull, ConsoleMode.AUTO, true).info(line("a")))
        .isFalse();
    assertThat(new TelemetryLog(mayBeNull, this::print, ConsoleMode.AUTO, true).info(line("b")))
        .isTrue();
    assertThat(standardError).containsExactly("a", "b", "b");
  }

  @Test
  void never_prints_warning_in_capital_letters() {
    var server = new ArrayList<String>();
    new TelemetryLog(text -> add(server, text, Reach.LOG), this::print, ConsoleMode.ALWAYS, false)
        .info(line("see https://WARNING.example/"));

    assertThat(server).containsExactly("see https://Warning.example/");
    assertThat(standardError).isEqualTo(server);
  }

  private static LogText line(String value) {
    return LogLine.NOT_RECORDED.with(value);
  }

  private Reach print(String text) {
    return add(standardError, text, Reach.CONSOLE);
  }

  private static Reach add(List<String> to, String text, Reach reach) {
    to.add(text.replace(line("").toString(), ""));
    return reach;
  }
}
