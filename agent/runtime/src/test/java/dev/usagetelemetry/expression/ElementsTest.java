package dev.usagetelemetry.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.Wait;
import dev.usagetelemetry.instrument.AgentThread;
import dev.usagetelemetry.reflect.ManyValues;
import dev.usagetelemetry.reflect.Members;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ElementsTest {

  private final Elements elements = new Elements(new Members(type -> {}));

  @Test
  void returns_the_elements_of_every_kind_of_container() {
    var list = List.of("a", "b");
    for (var container :
        List.of(
            new ManyValues(List.of("a", "b")),
            list,
            new String[] {"a", "b"},
            (Iterable<String>) () -> list.iterator())) {
      assertThat(elements.of(container)).isEqualTo(list);
    }
    assertThat(elements.of(Map.of("key", "value"))).containsExactly("value");
    assertThat(elements.of(new int[] {1, 2})).containsExactly(1, 2);
  }

  @Test
  void does_not_consume_streams_iterators_or_enumerations() {
    var list = List.of("a", "b");
    var stream = list.stream();
    var iterator = list.iterator();
    for (var once : List.of(stream, iterator, Collections.enumeration(list))) {
      assertThat(elements.of(once)).isNull();
      assertThat(elements.count(once)).isNull();
    }
    assertThat(stream).containsExactly("a", "b");
    assertThat(iterator).toIterable().containsExactly("a", "b");
  }

  @Test
  void text_and_numbers_have_no_elements_or_size() {
    assertThat(elements.of("text")).isNull();
    assertThat(elements.count("text")).isNull();
    assertThat(elements.count(5)).isNull();
  }

  @Test
  void null_elements_are_left_out() {
    assertThat(elements.of(Arrays.asList("a", null))).containsExactly("a");
  }

  @Test
  void gives_up_on_an_endless_container() {
    Iterable<Integer> endless = () -> Stream.iterate(1, number -> number + 1).iterator();
    assertThatThrownBy(() -> elements.of(endless)).isInstanceOf(ReadingFailed.class);
  }

  @Test
  void cancellation_stops_at_the_next_element() {
    var taken = new AtomicInteger();
    Supplier<Integer> next =
        () -> {
          if (taken.incrementAndGet() == 10) {
            ((AgentThread) Thread.currentThread()).cancel();
          }
          return 1;
        };
    Iterable<Integer> endless = () -> Stream.generate(next).iterator();
    var reading = new FutureTask<>(() -> elements.of(endless));
    AgentThread.of("usage-telemetry-test", reading).start();
    assertThatThrownBy(() -> reading.get(Wait.TIMEOUT_SECONDS, TimeUnit.SECONDS))
        .hasCause(new ReadingFailed("took too long"));
    assertThat(taken).hasValue(10);
  }
}
