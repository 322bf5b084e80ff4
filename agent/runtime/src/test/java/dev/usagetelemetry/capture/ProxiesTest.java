package dev.usagetelemetry.capture;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.count.Counters;
import dev.usagetelemetry.count.CountingHook;
import dev.usagetelemetry.count.Counts;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.expression.Purpose;
import dev.usagetelemetry.expression.Readings;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.description.modifier.SyntheticState;
import net.bytebuddy.description.modifier.Visibility;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;
import net.bytebuddy.implementation.MethodCall;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Proxies of a library that the agent does not know. {@code ProxiesIT} has the known ones. */
class ProxiesTest {

  private static final Profile PROFILE = OneServer.profile("");

  public static class Settings {
    int workers;

    public int getWorkers() {
      return workers;
    }

    public final int finalWorkers() {
      return workers;
    }

    int hiddenWorkers() {
      return workers;
    }
  }

  static class Written extends Settings {}

  /** Each has one sign of being generated. */
  static Stream<Settings> proxies() throws ReflectiveOperationException {
    var plain = new ByteBuddy().subclass(Settings.class).name("shop.Anything");
    var withClassFile = ClassLoadingStrategy.Default.WRAPPER_PERSISTENT;
    return Stream.of(
        forwarding(plain, ClassLoadingStrategy.Default.WRAPPER),
        forwarding(plain.modifiers(Visibility.PUBLIC, SyntheticState.SYNTHETIC), withClassFile),
        forwarding(new ByteBuddy().subclass(Settings.class), withClassFile));
  }

  private static Settings forwarding(
      DynamicType.Builder<Settings> type, ClassLoadingStrategy<ClassLoader> loading)
      throws ReflectiveOperationException {
    var target = new Settings();
    target.workers = 8;
    return type.method(named("getWorkers"))
        .intercept(MethodCall.invokeSelf().on(target, Settings.class))
        .make()
        .load(Settings.class.getClassLoader(), loading)
        .getLoaded()
        .getConstructor()
        .newInstance();
  }

  @ParameterizedTest
  @MethodSource("proxies")
  void only_a_method_that_a_proxy_forwards_has_a_value(Settings proxy) {
    assertThat(OneServer.read("server.getWorkers()", PROFILE, proxy)).isEqualTo(8);
    for (var reading :
        List.of(
            "server.workers",
            "server.workers exists",
            "server.finalWorkers()",
            "server.hiddenWorkers()")) {
      assertThatThrownBy(() -> OneServer.read(reading, PROFILE, proxy))
          .as(reading)
          .isInstanceOf(ReadingFailed.class)
          .hasMessageContaining("proxy");
    }
  }

  @Test
  void a_field_that_a_proxy_of_an_interface_lacks_is_unknown_and_not_absent() {
    var proxy =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {IntSupplier.class},
            (at, method, all) -> 8);
    IntSupplier lambda = () -> 8;

    assertThatThrownBy(() -> OneServer.read("server.workers exists", PROFILE, proxy))
        .hasMessageContaining("proxy");
    assertThat(OneServer.read("server.workers exists", PROFILE, lambda)).isEqualTo(false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"server.workers", "server.finalWorkers()", "server.hiddenWorkers()"})
  void a_subclass_that_somebody_has_written_is_the_object(String reading) {
    for (var settings : List.of(new Written(), new Settings() {})) {
      settings.workers = 8;
      assertThat(OneServer.read(reading, PROFILE, settings)).isEqualTo(8);
    }
  }

  @ParameterizedTest
  @MethodSource("proxies")
  void a_hook_takes_no_field_of_a_proxy(Settings proxy) {
    assertThatThrownBy(() -> HookedFields.read(proxy, "workers", type -> {}))
        .isInstanceOf(ReadingFailed.class);
  }

  @Test
  void a_capture_that_a_hook_could_not_read_is_unknown_until_a_later_one_replaces_it() {
    var captured = new CapturedObjects();
    var readings =
        new Readings(
            Purpose.INTERNAL,
            PROFILE.lets(),
            captured,
            Counts.NONE,
            type -> {},
            () -> new Class<?>[0]);
    var exists = OneServer.alternatives(PROFILE, "server exists");

    captured.recordUnknown("server", "is a field of a proxy");
    assertThatThrownBy(() -> readings.holds(exists)).hasMessage("is a field of a proxy");

    captured.keep(PROFILE.hooks().get(0), getClass(), 8);
    assertThat(readings.holds(exists)).isTrue();
  }

  @ParameterizedTest
  @MethodSource("proxies")
  void a_counter_that_tests_a_field_of_a_proxy_is_unknown_and_not_zero(Settings proxy) {
    var profile =
        OneServer.profile(
            """
            "capture": {
              "server": { "on": "exit of a.B.c()", "means": "started" },
              "uses": { "on": "entry of a.B.d(..)", "if": "argument 1.workers = '8'", "keep": "count" }
            }
            """);
    var counters = new Counters();
    var captured = new CapturedObjects();
    new CountingHook(profile.hooks().get(1), counters, captured, hook -> true, type -> {})
        .accept(null, proxy);

    var counts = Counts.read(counters, profile.hooks(), 0, false, name -> true);
    var readings =
        new Readings(
            Purpose.INTERNAL, profile.lets(), captured, counts, type -> {}, () -> new Class<?>[0]);
    assertThatThrownBy(() -> readings.first(OneServer.alternatives(profile, "uses"), null))
        .hasMessageContaining("proxy");
  }
}
