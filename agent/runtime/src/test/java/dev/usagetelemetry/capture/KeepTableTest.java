package dev.usagetelemetry.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Hook;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What each value of {@code keep} reads after a row of events. A small letter is a captured object,
 * and a minus removes it from a set. {@code +A} and {@code -A} start and stop one of several
 * servers, and {@code again} is a second call of the same start hook. A {@code port} opens, and is
 * {@code noticed} later. At a {@code reload}, a short profile's product starts again behind its
 * platform. A digit is the war that has the object's class, {@code war2} moves the hook to a second
 * war, and the kept object can be {@code gone}. "Doubt" means that an opt-out cannot rely on the
 * capture.
 */
@SuppressWarnings("ReferenceEquality") // Asks whether an object is the very same.
class KeepTableTest {

  static final class Hooked {}

  private final CapturedObjects captured = new CapturedObjects();
  private final ServerRun run = captured.run();
  private final Map<String, Object> objects = new HashMap<>();
  private final Map<Character, Class<?>> wars = new HashMap<>();
  private Class<?> woven = Hooked.class;
  private long portOpenedAt;

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          a b start,                        b
          a start b,                        b
          a start stop,                     a
          a start stop start,               a
          a start stop start b,             b
          """)
  void latest_reads_the_last_object(String events, String expected) throws Exception {
    assertThat(after("\"latest\"", events)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          a b start c,                      a
          start a b,                        a
          a start b stop,                   a
          a start stop start,               a
          a start stop start a,             a
          a start stop b start,             b
          a start stop start stop b,        b
          start a stop start b,             b
          start a b stop start c,           c
          a start stop reload b,            b
          a port noticed stop start a,      a
          port a noticed stop start b,      b
          a +A +B -A b,                     b
          a start b stop c start,           c
          a start stop start b,             a in doubt
          a start b stop start,             a in doubt
          a start stop b c,                 b in doubt
          a start stop b start c,           b in doubt
          start a stop start b c,           b in doubt
          a start stop start b stop,        a in doubt
          a start stop start b stop c start, c
          a start stop start b gone c,      c in doubt
          a start again,                    a
          a start b again,                  a in doubt
          a start b start,                  a
          a +A b +B,                        a in doubt
          a +A b +B -A c,                   c in doubt
          a1 start b1,                      a1
          a1 start b2,                      a1 in doubt
          a start war2 b,                   a in doubt
          """)
  void first_reads_the_first_object_of_the_running_server(String events, String expected)
      throws Exception {
    assertThat(after("\"first\"", events)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          a b start,                        b
          start a,                          a
          a start a,                        a
          a start b,                        unknown in doubt
          start a b,                        unknown in doubt
          a start b a,                      unknown in doubt
          a b port noticed,                 b
          a port b noticed,                 unknown in doubt
          a start proxy,                    a in doubt
          a start b stop,                   unknown in doubt
          a start b stop start,             unknown in doubt
          a start b stop c start,           c
          a start stop start,               a
          a start stop start b,             unknown in doubt
          start a stop start b,             b
          start a stop start a b,           unknown in doubt
          a1 start b2,                      b2 in doubt
          a1 start b2 c3,                   c3 in doubt
          a1 start b1 c2,                   c2 in doubt
          a1 start b2 c2,                   unknown in doubt
          a1 start b2 c1,                   unknown in doubt
          a1 b2 start,                      b2 in doubt
          a1 port b2 noticed,               b2 in doubt
          a1 start stop b2 start,           b2
          a start b2,                       unknown in doubt
          a start war2 b,                   b in doubt
          a start war2 a,                   a
          a start war2 b c,                 unknown in doubt
          a start stop reload b,            b
          """)
  void settled_reads_the_only_object_of_the_running_server(String events, String expected)
      throws Exception {
    assertThat(after("\"settled\"", events)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          a start b a,                      a b
          a b -a,                           b
          a -a,                             ''
          a start stop start b,             a b
          """)
  void all_reads_each_object_until_it_is_removed(String events, String expected) throws Exception {
    after("\"all\", \"until\": \"exit of a.Options.close()\"", events);

    assertThat(captured.all("options").stream().map(this::nameOf).sorted())
        .containsExactly(expected.isEmpty() ? new String[0] : expected.split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          a,                                false
          start,                            true
          start start stop,                 false
          stop start,                       true
          start stop start,                 true
          +A +B -A,                         true
          +A +B -B -A,                      false
          start shutdown start,             false
          """)
  void a_server_runs_from_a_start_to_the_stop_of_its_last_instance(String events, boolean runs)
      throws Exception {
    after("\"latest\"", events);

    assertThat(run.isRunning()).isEqualTo(runs);
  }

  private String after(String keep, String events) throws Exception {
    var hooks =
        OneServer.profile(
                """
                "capture": {
                  "server": { "on": "exit of a.B.start()", "keep": "first", "means": "started" },
                  "options": { "on": "construction of a.Options()", "keep": %s }
                }
                """
                    .formatted(keep))
            .hooks();
    for (var event : events.split(" ", -1)) {
      apply(event, hooks);
    }
    var value = captured.isAmbiguous("options") ? "unknown" : nameOf(captured.get("options"));
    return captured.isInDoubt("options") ? value + " in doubt" : value;
  }

  private void apply(String event, List<Hook> hooks) throws Exception {
    var now = nextTick();
    switch (event) {
      case "start" -> run.start(now, now);
      case "again" -> {
        run.recordRepeatedStart();
        run.start(now, now);
      }
      case "stop" -> run.stop(null);
      case "shutdown" -> run.end();
      case "port" -> portOpenedAt = now;
      case "noticed" -> run.start(now, portOpenedAt);
      case "reload" -> {
        run.expectObjectsAfterStart();
        run.start(now, now);
      }
      case "+A", "+B" -> {
        if (run.hasEverStarted()) {
          run.recordRepeatedStart();
        }
        captured.keep(hooks.get(0), getClass(), named(event.substring(1)));
        run.start(now, now);
      }
      case "-A", "-B" -> run.stop(named(event.substring(1)));
      case "-a" -> captured.keep(hooks.get(2), getClass(), named("a"));
      case "proxy" -> captured.keep(hooks.get(1), getClass(), proxy());
      case "war2" -> woven = new CopyingLoader(null).copy(Hooked.class);
      case "gone" -> {
        objects.values().remove(captured.get("options"));
        while (!captured.isGone("options")) {
          System.gc();
        }
      }
      default -> captured.keep(hooks.get(1), woven, named(event));
    }
  }

  /** Gives each event a time of its own, even with a coarse clock. */
  private static long nextTick() {
    var before = System.nanoTime();
    while (System.nanoTime() == before) {
      Thread.onSpinWait();
    }
    return System.nanoTime();
  }

  private Object named(String name) throws Exception {
    if (!objects.containsKey(name)) {
      var type = name.length() == 1 ? Object.class : classOfWar(name.charAt(1));
      objects.put(name, type.getConstructor().newInstance());
    }
    return objects.get(name);
  }

  private Class<?> classOfWar(char digit) throws Exception {
    if (!wars.containsKey(digit)) {
      wars.put(digit, new CopyingLoader(null).copy(RetentionTest.Part.class));
    }
    return wars.get(digit);
  }

  private String nameOf(Object object) {
    return objects.keySet().stream()
        .filter(name -> objects.get(name) == object)
        .collect(Collectors.joining());
  }

  private Object proxy() {
    return Proxy.newProxyInstance(
        getClass().getClassLoader(), new Class<?>[] {Runnable.class}, (self, method, all) -> null);
  }
}
