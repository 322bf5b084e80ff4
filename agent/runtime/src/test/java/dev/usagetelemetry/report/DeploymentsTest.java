package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.WarLoader;
import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.capture.LiveDeployments;
import dev.usagetelemetry.count.Counts;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.expression.Purpose;
import dev.usagetelemetry.expression.Readings;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What a message says while deployments of a product come and go. Each event ends in the digit of
 * its class loader, which is also the value of each object in that loader.
 */
class DeploymentsTest {
  private static final JvmClasses NO_CLASSES = () -> new Class<?>[0];
  private static final Profile PROFILE =
      OneServer.profile(
          """
          "capture": {
            "start": { "on": "exit of a.B.start()", "keep": "first", "means": "started" },
            "stop": { "on": "entry of a.B.stop()", "means": "stopping" },
            "bind": { "on": "exit of a.B.bind()", "keep": "all", "until": "entry of a.B.close()", "means": "started" },
            "build": { "on": "construction of a.Options()", "keep": "settled" },
            "use": { "on": "entry of a.B.use()" }
          },
          "message": {
            "version": { "version": "start.version" },
            "settled": { "number": ["build.number", "0"] },
            "latest": { "number": "use.number" },
            "moving": { "number": "build.getAge()" },
            "ports": { "count": "count(bind) if build.number > 0" },
                "positive": { "flag": "build.number > 0" }
          }
          """);

  public static class Part {
    public final int number;
    public final String version;

    private final AtomicInteger clock;

    public Part(int number, AtomicInteger clock) {
      this.number = number;
      this.version = number + ".0";
      this.clock = clock;
    }

    public int getAge() {
      return clock.incrementAndGet();
    }
  }

  private final CapturedObjects captured = new CapturedObjects();
  private final Map<Integer, Class<?>> wars = new HashMap<>();
  private final Map<Integer, Object> servers = new HashMap<>();
  private final List<Object> objects = new ArrayList<>();
  private final AtomicInteger clock = new AtomicInteger();
  private final Part ofModule = new Part(3, clock) {};
  private ClassLoader parent = getClass().getClassLoader();

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          start1,                           1.0
          start1 build2,                    1.0
          start1 start2,                    withheld
          start1 start2 stop1,              2.0
          start1 start2 stop2,              1.0
          start1 start2 stop2 start2,       withheld
          start1 start2 stop1 stop2,        withheld
          start1 start2 start2 stop2,       withheld
          start1 start2 unload2,            1.0
          start1 unload1,                   withheld
          """)
  void the_version_is_that_of_the_deployments_that_count(String events, String expected)
      throws Exception {
    after(events);
    assertThat(read("version"))
        .isEqualTo(expected.equals("withheld") ? expected : new Value.Version(expected));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          build1 start1 build2 start2,                withheld
          build1 start1 build2 start2 stop2,          1
          build1 start1 build2 start2 stop1,          2
          build1 start1 build2 build2 unload2,        1
          build1 start1 build1 build2 unload2,        withheld
          build1 bind1 build2 bind2 close2,           1
          build1 bind1 build2 bind2 bind2 close2,     withheld
          build1 bind1 build2 bind2 drop2,            withheld
          # A deployment borrows what it lacks, but not from a deployment that has ended.
          build1 start1 start2,                       1
          build1 start1 start2 stop1,                 withheld
          # A hook in a shared class takes the objects of wars.
          shared1 start1 shared2 start2,              withheld
          shared1 start1 shared2 start2 stop1,        2
          # One capture fires in two modules of one server.
          module3 build1 start1,                      1
          use2 module3 build1 start1,                 1
          # A shared class signals the stop of a war.
          module3 start1 end1 start2,                 3
          # A restart reaches the capture of each deployment.
          use2 build1 start1 stop1 build1 start1,     1
          """)
  void a_settled_field_is_that_of_the_deployments_that_count(String events, String expected)
      throws Exception {
    after(events);
    assertThat(read("settled"))
        .isEqualTo(
            expected.equals("withheld") ? expected : new Value.Whole(Long.parseLong(expected)));
  }

  @Test
  void a_disagreement_costs_no_other_field() throws Exception {
    after("build1 bind1 use1 build2 bind2 use2");

    assertThat(read("ports")).isEqualTo(new Value.Count(2));
    assertThat(read("positive")).isEqualTo(new Value.Flag(true));
    assertThat(read("latest")).isEqualTo(new Value.Whole(2));
    assertThat(read("moving")).isEqualTo(new Value.Whole(1));
  }

  @Test
  void a_loader_that_a_launcher_has_closed_still_counts() throws Exception {
    try (var launcher = new URLClassLoader(new URL[0])) {
      parent = launcher;
      after("start1");
    }
    assertThat(read("version")).isEqualTo(new Value.Version("1.0"));
  }

  @Test
  void a_server_of_an_ended_deployment_is_abandoned_until_it_closes() throws Exception {
    after("bind1 bind2 stop2");
    assertThat(new LiveDeployments(captured, NO_CLASSES).hasAbandonedServer(true)).isTrue();

    after("close2");

    assertThat(new LiveDeployments(captured, NO_CLASSES).hasAbandonedServer(true)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # events,                            has a stopping hook, is abandoned
          start1,                              true,  false
          start1 remove1,                      true,  true
          start1 remove1,                      false, false
          start1 stop1 remove1,                true,  false
          start1 remove1 start2 stop2,         true,  true
          start1 remove1 start2 stop1,         true,  false
          build1 remove1 start2,               true,  false
          # A shared class signals the stop of a war.
          start1 end1 remove1,                 true,  false
          """)
  void a_single_server_of_a_removed_war_is_abandoned_until_it_stops(
      String events, boolean signalsStop, boolean isAbandoned) throws Exception {
    after(events);

    assertThat(new LiveDeployments(captured, NO_CLASSES).hasAbandonedServer(signalsStop))
        .isEqualTo(isAbandoned);
  }

  @Test
  void a_switch_in_an_unloaded_war_is_never_false_but_its_fallback_can_opt_out() throws Exception {
    after("start1 unload1");
    var readings =
        new Readings(Purpose.SWITCH, PROFILE.lets(), captured, Counts.NONE, type -> {}, NO_CLASSES);
    var inWar = "flag(resource('a.properties', 'off'))";

    assertThat(readings.holds(OneServer.alternatives(PROFILE, inWar, "1 = 1"))).isTrue();
    assertThatThrownBy(() -> readings.holds(OneServer.alternatives(PROFILE, inWar, "1 = 2")))
        .hasMessageContaining("has ended");
  }

  private void after(String events) throws Exception {
    for (var event : events.split(" ", -1)) {
      var last = event.length() - 1;
      apply(event.substring(0, last), event.charAt(last) - '0');
    }
  }

  private void apply(String event, int war) throws Exception {
    if (!wars.containsKey(war)) {
      wars.put(war, WarLoader.below(parent).copy(Part.class));
    }
    switch (event) {
      case "start", "bind" -> {
        servers.put(war, create(war));
        captured.keep(hook(event), wars.get(war), servers.get(war));
        captured.run().start(System.nanoTime(), System.nanoTime());
      }
      case "stop" -> {
        captured.keep(hook(event), wars.get(war), servers.get(war));
        captured.run().stop(servers.get(war));
      }
      case "close" -> captured.keep(PROFILE.hooks().get(3), wars.get(war), servers.get(war));
      case "shared" -> captured.keep(hook("build"), getClass(), create(war));
      case "module" -> captured.keep(hook("build"), getClass(), ofModule);
      case "end" -> captured.keep(hook("stop"), getClass(), null);
      case "remove" -> ((WarLoader) wars.get(war).getClassLoader()).undeploy();
      case "drop" -> {
        objects.remove(servers.get(war));
        collect(new WeakReference<>(servers.remove(war)));
      }
      case "unload" -> {
        objects.removeIf(each -> each.getClass() == wars.get(war));
        servers.remove(war);
        collect(new WeakReference<>(wars.remove(war)));
      }
      default -> captured.keep(hook(event), wars.get(war), create(war));
    }
  }

  private static void collect(WeakReference<?> reference) {
    for (var attempt = 0; attempt < 10 && reference.get() != null; attempt++) {
      System.gc();
    }
    assertThat(reference.get()).isNull();
  }

  private Object create(int war) throws Exception {
    var object =
        wars.get(war).getConstructor(int.class, AtomicInteger.class).newInstance(war, clock);
    objects.add(object);
    return object;
  }

  private static Hook hook(String slot) {
    return PROFILE.hooks().stream()
        .filter(each -> each.slot().equals(slot))
        .findFirst()
        .orElseThrow();
  }

  private Object read(String field) {
    var views = new LiveDeployments(captured, NO_CLASSES).ofProduct();
    var message = new Purpose.Message(PROFILE, views, false, set -> Optional.empty(), false);
    var readings =
        new Readings(message, PROFILE.lets(), captured, Counts.NONE, type -> {}, NO_CLASSES);
    try {
      return new Gate(
              readings,
              () -> {
                throw new AssertionError("no field is an id");
              })
          .read((Field) PROFILE.message().get(field))
          .orElseThrow();
    } catch (ReadingFailed failed) {
      return failed.isWithheld() ? "withheld" : failed;
    }
  }
}
