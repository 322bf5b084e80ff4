package dev.usagetelemetry.expression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.count.Counts;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Once a server has released a captured object, values that need it are absent, with a reason. */
class ReleasedObjectsTest {

  private static final Profile PROFILE =
      OneServer.profile(
          """
          "capture": {
            "server": { "on": "exit of a.B.c(..)", "means": "started" },
            "config": { "on": "exit of a.B.c(..)", "take": "argument 1" },
            "never": { "on": "exit of a.B.d()" },
            "nodes": {
              "on": "exit of a.B.e()", "keep": "all", "until": "entry of a.B.f()",
              "means": "started"
            }
          },
          "let": { "port": "config['port']" },
          "message": {
            "size": {
              "token": { "config['port'] = 80": "Small", "server['port'] = 90": "Large" },
              "else": "Medium", "about": "a choice"
            }
          }
          """);

  private final CapturedObjects captured = new CapturedObjects();
  private final Map<String, Object> alive = new HashMap<>(Map.of("port", 80));
  private final Readings readings =
      new Readings(
          Purpose.INTERNAL,
          PROFILE.lets(),
          captured,
          Counts.NONE,
          type -> {},
          () -> new Class<?>[0]);

  /** The server object is still alive, but its configuration object is gone. */
  @BeforeEach
  void releaseTheConfiguration() {
    captured.keep(PROFILE.hooks().get(0), ReleasedObjectsTest.class, alive);
    captureAndRelease(PROFILE.hooks().get(1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "config",
        "config['port']",
        "config exists",
        "not config exists",
        "not config['port'] exists",
        "config['port'] = 80",
        "config['port'] exists or server['gone'] exists",
        "union(config, server)",
        "count(config, server)",
        "sum(config['port'], server['port'])",
        "port exists",
        "not port exists",
        "none(config, it = 80)"
      })
  void an_expression_on_a_released_object_has_no_value(String expression) {
    assertThat(read(expression)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"server['port'] = 80 or config exists", "not server['gone'] exists"})
  void decides_without_the_released_object(String expression) {
    assertThat(read(expression)).isEqualTo(true);
  }

  @Test
  void does_not_fall_back_to_the_next_alternative() {
    assertThat(read("config['port']", "server['port']")).isNull();
  }

  @Test
  void does_not_fall_back_to_another_case() {
    var source = ((Field) Objects.requireNonNull(PROFILE.message().get("size"))).source();
    assertThat(readings.read(source, null)).isNull();
    assertThat(readings.dependsOnGoneObject(source.expressions())).isTrue();
  }

  @Test
  void a_never_captured_object_does_not_exist() {
    assertThat(read("not never exists")).isEqualTo(true);
  }

  @Test
  void explains_when_it_was_released() {
    assertThat(whyAbsent("port"))
        .matches(
            "config was captured at \\S+Z, released since: last seen at \\S+Z, gone at \\S+Z; the agent holds objects weakly, .*");
  }

  @Test
  void explains_that_nothing_was_captured() {
    assertThat(whyAbsent("never.x")).isEqualTo("nothing is captured as never");
  }

  @Test
  void later_captures_do_not_change_the_host_class() {
    captured.keep(PROFILE.hooks().get(1), String.class, new Object());
    assertThat(captured.hostClass()).isEqualTo(ReleasedObjectsTest.class);
    assertThat(captured.loader()).isEqualTo(ReleasedObjectsTest.class.getClassLoader());
  }

  @Test
  void the_count_is_absent_if_a_server_was_released_but_not_stopped() {
    captureAndRelease(PROFILE.hooks().get(3));
    assertThat(read("count(nodes)")).isNull();
  }

  @Test
  void the_count_is_zero_if_all_servers_have_stopped() {
    var node = capture(PROFILE.hooks().get(3));
    captured.keep(PROFILE.hooks().get(4), ReleasedObjectsTest.class, node);
    assertThat(read("count(nodes)")).isEqualTo(0L);
  }

  private @Nullable Object read(String... alternatives) {
    return readings.first(OneServer.alternatives(PROFILE, alternatives), null);
  }

  private String whyAbsent(String expression) {
    return new Absence(readings)
        .why(new Field.Alternatives(OneServer.alternatives(PROFILE, expression)));
  }

  private void captureAndRelease(Hook hook) {
    var gone = new WeakReference<>(capture(hook));
    while (gone.get() != null) {
      System.gc();
    }
  }

  private Object capture(Hook hook) {
    var object = new Object();
    captured.keep(hook, ReleasedObjectsTest.class, object);
    return object;
  }
}
