package dev.usagetelemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.expression.Readings;
import dev.usagetelemetry.report.MessageAssembler;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonGenerator;

/**
 * The module {@code agent} runs many of these tests again, on the lowered classes. With a wrong
 * class path, that run would test the classes for Java 17 a second time, and pass.
 */
class ClassVersionTest {

  private static final int OFFSET_OF_MAJOR_VERSION = 6;
  private static final int MAJOR_VERSION_MINUS_RELEASE = 44;

  @ParameterizedTest
  @ValueSource(
      classes = {Readings.class, MessageAssembler.class, Consent.class, JsonGenerator.class})
  void the_tested_classes_are_those_that_the_build_means(Class<?> type) throws IOException {
    var major = ByteBuffer.wrap(CopyingLoader.classFile(type)).getShort(OFFSET_OF_MAJOR_VERSION);

    assertThat(major - MAJOR_VERSION_MINUS_RELEASE)
        .isEqualTo(Integer.getInteger("classes.release", 17));
  }
}
