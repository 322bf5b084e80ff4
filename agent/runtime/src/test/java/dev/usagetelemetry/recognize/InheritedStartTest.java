package dev.usagetelemetry.recognize;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.profile.ProfileReader;
import dev.usagetelemetry.schedule.SimulatedTicker;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the product of a short profile, the shop, starts and stops. */
class InheritedStartTest {

  private static final String PROFILE =
      "{ 'id': '%s', 'product': 'Any', 'rank': '%s', 'capture': { %s }, 'message': {} }";

  private final Map<String, Server> servers = new ConcurrentHashMap<>();
  private final SimulatedTicker ticker = new SimulatedTicker();
  private final Object socket = new Object();
  private String command = "a.Shop";
  private final ProcessValues process =
      new ProcessValues() {
        @Override
        public String property(String name) {
          return name.equals("sun.java.command") ? command : null;
        }
      };
  private Profiles profiles;
  private InheritedStart inherited;

  /** The framework's class is this test, so the current thread is starting it once it is loaded. */
  @BeforeEach
  void readProfiles(@TempDir Path folder) throws Exception {
    var end = ", 'end': { 'on': 'entry of a.Shop.close()', 'means': 'stopping' }";
    var own =
        "'main': { 'on': 'entry of a.Shop.main(..)' }, 'shared': { 'on': 'entry of io.netty.A.b()' }";
    own += ", 'settings': { 'on': 'exit of a.Shop.configure()', 'keep': 'first' }";
    var start = "'up': { 'on': 'exit of " + getClass().getName() + ".up()', 'means': 'started' }";
    start +=
        ", 'settings': { 'on': 'exit of %s.configure()', 'keep': 'all', 'means': 'configuration' }"
            .formatted(getClass().getName());
    Files.writeString(folder.resolve("shop.json"), profile("shop", "product", own + end));
    Files.writeString(folder.resolve("frame.json"), profile("frame", "framework", start + end));
    profiles = Profiles.read(List.of(folder.toFile()));
    inherited = new InheritedStart(profiles, servers, process);
  }

  @Test
  void starts_once_a_port_has_stayed_open_and_stops_when_it_closes() throws Exception {
    fire("shop", "main");
    ticker.at(ofSeconds(20), () -> fire("jvm", "bind"));
    assertThat(chosen()).isEqualTo("shop");
    assertThat(ticker.now()).isEqualTo(ofSeconds(25));
    fire("jvm", "close");
    assertThat(server("shop").isRunning()).isFalse();
  }

  /** The framework's class is on the class path, since it is this test. */
  @Test
  void a_message_waits_for_a_configuration_if_only_a_port_shows_the_start() throws Exception {
    fire("shop", "main");
    fire("jvm", "bind");
    assertThat(chosen()).isEqualTo("shop");
    var expected = new ExpectedConfiguration(profiles, servers, inherited);
    assertThat(expected.delays(server("shop"))).isTrue();
    fire("frame", "configure");
    assertThat(expected.delays(server("shop"))).as("while the framework is starting").isTrue();
    fire("frame", "up");
    assertThat(expected.delays(server("shop"))).isFalse();
  }

  @Test
  void a_message_does_not_wait_for_a_configuration_after_a_container_has_started()
      throws Exception {
    fire("shop", "main");
    fire("jetty", "doStart");
    assertThat(chosen()).isEqualTo("shop");
    var expected = new ExpectedConfiguration(profiles, servers, inherited);
    assertThat(expected.delays(server("shop"))).isFalse();
  }

  @Test
  void a_message_waits_for_a_configuration_for_at_most_a_minute() throws Exception {
    var expected = new ExpectedConfiguration(profiles, servers, inherited);
    server("netty").started();
    assertThat(expected.delays(server("netty"))).isTrue();
    server("jvm").startedAsWorker(System.nanoTime() - ofMinutes(1).toNanos());
    assertThat(expected.delays(server("jvm"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"true, old", "false, new"})
  void after_a_restart_only_settings_that_came_after_the_port_are_replaced(
      boolean comeFirst, String expected) throws Exception {
    var captured = server("shop").captured();
    if (!comeFirst) {
      fire("jvm", "bind");
    }
    fire("shop", "configure", "old");
    fire("jvm", "bind");
    assertThat(chosen()).isEqualTo("shop");

    fire("jvm", "close");
    fire("jvm", "bind");
    fire("shop", "configure", "new");

    assertThat(captured.get("settings")).isEqualTo(expected);
  }

  @Test
  void a_new_port_does_not_inherit_the_time_of_a_closed_one() throws Exception {
    fire("shop", "main");
    fire("jvm", "bind");
    ticker.at(
        ofSeconds(4),
        () -> {
          fire("jvm", "close");
          fire("jvm", "bind", this);
        });
    assertThat(chosen()).isEqualTo("shop");
    assertThat(ticker.now()).isEqualTo(ofSeconds(9));
  }

  @Test
  void follows_the_framework_and_not_the_container_inside_it() throws Exception {
    fire("shop", "main");
    server("frame").recordPlaced(hook("frame", "up"));
    fire("jvm", "bind");
    fire("jetty", "doStart");
    ticker.at(ofMinutes(5), () -> fire("frame", "up"));
    assertThat(chosen()).isEqualTo("shop");
    assertThat(ticker.now()).isEqualTo(ofMinutes(5));
    fire("frame", "close");
    assertThat(server("shop").isRunning()).isFalse();
    fire("frame", "up");
    assertThat(server("shop").isRunning()).isTrue();
  }

  @Test
  void stops_with_the_last_server_of_a_container_that_has_several() throws Exception {
    fire("shop", "main");
    fire("undertow", "start");
    fire("undertow", "start", this);
    assertThat(chosen()).isEqualTo("shop");
    fire("undertow", "stop");
    assertThat(server("shop").isRunning()).isTrue();
    fire("undertow", "stop", this);
    assertThat(server("shop").isRunning()).isFalse();
  }

  @Test
  void its_own_stopping_hook_counts_although_another_port_opens() throws Exception {
    fire("shop", "main");
    fire("jvm", "bind");
    assertThat(chosen()).isEqualTo("shop");
    fire("shop", "close");
    fire("jvm", "bind", this);
    assertThat(server("shop").isRunning()).isFalse();
  }

  @Test
  void reports_although_its_capture_fires_just_after_the_container_has_started() throws Exception {
    fire("jetty", "doStart");
    ticker.at(ofSeconds(2), () -> fire("shop", "main"));
    assertThat(chosen()).isEqualTo("shop");
  }

  @Test
  void reports_in_place_of_a_built_in_product_that_it_embeds() throws Exception {
    fire("shop", "main");
    server("h2").started();
    fire("jvm", "bind");
    assertThat(chosen()).isEqualTo("shop");
  }

  @Test
  void neither_a_loaded_class_nor_a_capture_in_a_framework_makes_it_apply() throws Exception {
    server("shop").recordPlaced(hook("shop", "main"));
    fire("shop", "b");
    fire("jetty", "doStart");
    assertThat(chosen()).isEqualTo("jetty");
    assertThat(server("shop").hasEverStarted()).isFalse();
  }

  @Test
  void never_starts_in_the_tests_of_a_build() {
    command = "/tmp/surefirebooter1.jar";
    fire("shop", "main");
    fire("jvm", "bind");
    assertThatThrownBy(this::chosen).hasMessage("parked for ever");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "'only': { 'on': 'exit of org.springframework.boot.SpringApplication.run(..)' }",
        "'only': { 'on': 'exit of java.net.ServerSocket.bind(..)' }",
        "'only': { 'on': 'exit of a.Shop.sell()', 'keep': 'count' }",
        "'only': { 'on': 'exit of a.Shop.close()', 'means': 'stopping' }"
      })
  void a_profile_that_could_not_recognize_its_product_is_refused(String captures) {
    assertThatThrownBy(() -> ProfileReader.read(profile("shop", "product", captures)))
        .hasMessageContaining("add a capture in your own code");
  }

  @Test
  void a_library_has_to_name_its_start() {
    var text = profile("pool", "component", "'pool': { 'on': 'construction of a.Pool()' }");
    assertThatThrownBy(() -> ProfileReader.read(text)).hasMessageContaining("\"started\"");
  }

  private static String profile(String id, String rank, String captures) {
    return PROFILE.formatted(id, rank, captures).replace('\'', '"');
  }

  private String chosen() throws Exception {
    var settings = Settings.read(null, process, Map.of());
    var choice = new ServerChoice(profiles, servers, settings, process);
    var waiter = new ChoiceWaiter(choice, profiles, servers, inherited, ticker);
    waiter.awaitStart();
    return waiter.awaitChoice().profile();
  }

  private void fire(String id, String method) {
    fire(id, method, socket);
  }

  private void fire(String id, String method, Object taken) {
    var hook = hook(id, method);
    var server = server(id);
    server.recordPlaced(hook);
    server.acceptSignal(hook);
    server.captured().keep(hook, getClass(), taken);
    if (hook.meaning() == Hook.Meaning.STARTED) {
      server.started();
    } else if (hook.meaning() == Hook.Meaning.STOPPING) {
      server.stopping();
    }
    if (inherited.note(hook, server)) {
      inherited.follow(server);
    }
  }

  private Server server(String id) {
    return servers.computeIfAbsent(id, Server::new);
  }

  private Hook hook(String id, String method) {
    try {
      return profiles.get(id).hooks().stream()
          .filter(hook -> hook.method().equals(method))
          .findFirst()
          .orElseThrow();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
