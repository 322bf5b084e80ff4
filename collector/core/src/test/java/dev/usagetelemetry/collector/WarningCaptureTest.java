package dev.usagetelemetry.collector;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class WarningCaptureTest {

  @Test
  void only_a_warning_that_is_not_expected_is_printed() throws Throwable {
    assertThat(printedAfter("the disk is full", "the clock is wrong", "something new"))
        .contains("something new")
        .doesNotContain("disk", "clock");
  }

  @Test
  void a_test_fails_without_a_warning_that_it_must_provoke() {
    assertThatThrownBy(() -> printedAfter("the clock is wrong"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("is full");
  }

  @ExpectedWarnings(value = "is full", optional = "is wrong")
  static String printedAfter(String... warnings) throws Throwable {
    var annotated = WarningCaptureTest.class.getDeclaredMethod("printedAfter", String[].class);
    var printed = new ByteArrayOutputStream();
    var original = System.err;
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      WarningCapture.run(
          () -> {
            for (var warning : warnings) {
              LoggerFactory.getLogger(WarningCaptureTest.class).warn(warning);
            }
            return null;
          },
          annotated);
    } finally {
      System.setErr(original);
    }
    return printed.toString(UTF_8);
  }
}
