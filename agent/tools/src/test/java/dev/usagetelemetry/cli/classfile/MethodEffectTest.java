package dev.usagetelemetry.cli.classfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A method is judged by what its body does, not by its name. */
class MethodEffectTest {

  /** Innocent names: some methods read, the others act. */
  @SuppressWarnings({"unused", "UnusedMethod", "UnusedVariable"}) // only its class file is read
  static class Server {
    private final List<String> queues = new ArrayList<>();
    private final Map<String, Integer> sizes = new ConcurrentHashMap<>();
    private final CountDownLatch ready = new CountDownLatch(1);
    private List<String> names;
    private int hash;
    private int asked;
    private boolean isSeen;

    int queueCount() {
      return queues.size();
    }

    List<String> names() {
      if (names == null) {
        names = List.copyOf(queues);
      }
      return names;
    }

    int checksum() {
      var known = hash;
      if (known == 0) {
        known = queues.size() * 31 + 1;
        hash = known;
      }
      return known;
    }

    List<String> copies() {
      var copies = new ArrayList<String>();
      for (var queue : queues) {
        copies.add(queue);
      }
      return copies;
    }

    int sizeOf(String queue) {
      return sizes.computeIfAbsent(queue, String::length);
    }

    long total() {
      return queueCount() + (long) copies().size();
    }

    int longest() {
      var longest = new Longest();
      for (var queue : queues) {
        longest.offer(queue.length());
      }
      return longest.length;
    }

    List<String> built() {
      return ListBuilder.empty().with("orders").items;
    }

    List<String> collected() {
      var all = new ArrayList<String>();
      collectInto(all);
      return all;
    }

    private void collectInto(List<String> all) {
      all.add("orders");
    }

    Map<String, Integer> lengths() {
      var all = queues.stream().collect(Collectors.toMap(queue -> queue, String::length));
      all.put("", 0);
      return all;
    }

    String firstQueue() {
      return queues.stream().findFirst().orElseThrow();
    }

    List<String> leftOver() {
      var all = new ArrayList<>(queues);
      return remaining() == 0 ? all : List.of();
    }

    int visits() {
      return ++asked;
    }

    boolean isIdle() {
      if (!isSeen) {
        isSeen = true;
      }
      return asked == 0;
    }

    int remaining() {
      queues.clear();
      return queues.size();
    }

    boolean health() throws IOException {
      try (var file = new FileOutputStream("health")) {
        return file.getFD().valid();
      }
    }

    long state() throws InterruptedException {
      ready.await();
      return ready.getCount();
    }

    long age() throws IOException {
      return indirect();
    }

    private long indirect() throws IOException {
      Files.delete(Path.of("gone"));
      return 1;
    }
  }

  private static final class Longest {
    private int length;

    void offer(int other) {
      length = Math.max(length, other);
    }
  }

  private static final class ListBuilder {
    private final List<String> items = new ArrayList<>();

    static ListBuilder empty() {
      return new ListBuilder();
    }

    ListBuilder with(String item) {
      items.add(item);
      return this;
    }
  }

  private static final JavaType SERVER = JavaType.of(Server.class.getName());

  private final MethodEffect effects;

  MethodEffectTest() throws Exception {
    var source = MethodEffectTest.class.getProtectionDomain().getCodeSource().getLocation();
    effects = new MethodEffect(ClassFiles.in(List.of(Path.of(source.toURI()))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"queueCount", "names", "checksum", "copies", "total"})
  void a_getter_reads_even_if_it_keeps_what_it_has_computed(String method) {
    assertThat(effects.of(SERVER, method, 0)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"longest", "built", "collected", "lengths", "firstQueue"})
  void a_getter_may_change_what_it_has_made_for_its_result(String method) {
    assertThat(effects.of(SERVER, method, 0)).isEmpty();
  }

  @Test
  void a_getter_may_fill_a_cache() {
    assertThat(effects.of(SERVER, "sizeOf", 1)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "visits, writes the field asked",
    "isIdle, writes the field isSeen",
    "remaining, calls List.clear",
    "leftOver, calls List.clear",
    "health, opens a java.io.FileOutputStream",
    "state, calls CountDownLatch.await",
    "age, calls Files.delete",
  })
  void a_method_with_an_innocent_name_that_acts_is_told_with_its_line(String method, String what) {
    assertThat(effects.of(SERVER, method, 0))
        .hasValueSatisfying(effect ->
            assertThat(effect)
                .startsWith(what)
                .containsPattern(" \\(MethodEffectTest.java:\\d+\\)$"));
  }
}
