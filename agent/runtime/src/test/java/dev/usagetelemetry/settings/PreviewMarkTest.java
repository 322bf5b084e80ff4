package dev.usagetelemetry.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreviewMarkTest {

  @TempDir Path directory;

  /** HotSpot adds the bits 2, 3, 6 and 8. */
  @ParameterizedTest
  @ValueSource(strings = {"00000080", "000000b2", "0000008c", "000001fe"})
  void a_mark_opts_out_whatever_the_jvm_has_added(String filter) throws IOException {
    assertThat(statements(filter))
        .singleElement()
        .matches(Statement::optsOut)
        .extracting(Statement::source)
        .isEqualTo("the mark of preview or verify in coredump_filter");
  }

  /** Linux's default, a JVM's, nothing, everything, and the default with DAX. */
  @ParameterizedTest
  @ValueSource(strings = {"00000033", "0000003f", "00000000", "000001ff", "000001b3", "", "none"})
  void the_filters_that_people_use_say_nothing(String filter) throws IOException {
    assertThat(statements(filter)).isEmpty();
  }

  @Test
  void a_system_without_a_filter_says_nothing() {
    assertThat(PreviewMark.in(directory.resolve("missing").toFile())).isEmpty();
  }

  private List<Statement> statements(String filter) throws IOException {
    return PreviewMark.in(Files.writeString(directory.resolve("filter"), filter + "\n").toFile());
  }
}
