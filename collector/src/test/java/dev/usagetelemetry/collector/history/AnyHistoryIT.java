package dev.usagetelemetry.collector.history;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** More histories than {@code mvn verify} has time for. */
@Tag("full")
class AnyHistoryIT extends AnyHistoryTest {
  static IntStream seeds() {
    return IntStream.range(2, 10);
  }
}
