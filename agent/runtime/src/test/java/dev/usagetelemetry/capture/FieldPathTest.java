package dev.usagetelemetry.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.reflect.FieldPath;
import java.util.EventObject;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldPathTest {

  private record Request(EventObject event, Optional<String> protocol) {}

  @ParameterizedTest
  @CsvSource({"protocol, mqtt", "event.source, broker", "missing.step,"})
  void a_counter_reads_the_same_as_any_other_hook(String path, String expected) {
    var request = new Request(new EventObject("broker"), Optional.of("mqtt"));
    assertThat(new FieldPath(path, type -> {}).read(request))
        .isEqualTo(expected)
        .isEqualTo(HookedFields.read(request, path, type -> {}));
  }
}
