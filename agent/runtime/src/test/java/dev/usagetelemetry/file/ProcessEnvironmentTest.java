package dev.usagetelemetry.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.charset.Charset;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class ProcessEnvironmentTest {

  private static final Set<String> SET = Set.of("A_TELEMETRY_OPTOUT");

  @Test
  void requires_an_ascii_compatible_charset_and_an_ascii_name_unless_it_is_empty() {
    assertThatCode(decoding(UTF_8, SET)).doesNotThrowAnyException();
    assertThatCode(decoding(ISO_8859_1, SET)).doesNotThrowAnyException();
    assertThatCode(decoding(UTF_8, Set.of())).doesNotThrowAnyException();

    assertThatIllegalStateException().isThrownBy(decoding(UTF_16, SET));
    assertThatIllegalStateException().isThrownBy(decoding(Charset.forName("Cp037"), SET));
    assertThatIllegalStateException().isThrownBy(decoding(UTF_8, Set.of("\u4141\u5f54")));
  }

  @Test
  void detects_conflicting_values_of_a_variable() {
    var environment =
        new ProcessEnvironment(UTF_8, SET, "\0A=false\0HOME=/\0A=true\0B=1\0B=1\0XA=2\0");
    assertThat(environment.hasConflictingValues("A")).isTrue();
    assertThat(environment.hasConflictingValues("B")).isFalse();
    assertThat(environment.hasConflictingValues("HOME")).isFalse();
    assertThat(environment.hasConflictingValues("C")).isFalse();
  }

  private static ThrowingCallable decoding(Charset charset, Set<String> names) {
    return new ProcessEnvironment(charset, names, "")::requireDecoded;
  }
}
