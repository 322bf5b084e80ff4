package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.profile.ProfileReader;
import dev.usagetelemetry.schedule.SimulatedTicker;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.FakeProcess;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChoiceWaiterTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir Path folder;

  private Map<String, Server> servers = new ConcurrentHashMap<>();
  private final SimulatedTicker ticker = new SimulatedTicker();
  private final List<String> told = new ArrayList<>();
  private List<String> brandedFor = List.of();
  private boolean countsUnknownServers;
  private Duration firstReport = MINUTE;

  @BeforeEach
  void writeOneProfilePerRank() throws IOException {
    for (var rank : List.of("product", "framework", "container", "component")) {
      write("a-" + rank, rank, "");
    }
  }

  @Test
  void chooses_the_only_server_at_once() throws Exception {
    addServer("a-container").started();
    assertThat(chosen()).isEqualTo("a-container");
    assertThat(ticker.now()).isZero();
  }

  @Test
  void chooses_the_started_server_with_the_highest_rank() throws Exception {
    addServer("a-component").started();
    addServer("a-container").started();
    addServer("a-framework").started();
    assertThat(chosen()).isEqualTo("a-framework");
  }

  @Test
  void waits_for_a_product_whose_class_has_been_woven() throws Exception {
    addServer("a-container").started();
    var product = addServer("a-product");
    ticker.at(MINUTE.minusSeconds(1), product::started);
    assertThat(chosen()).isEqualTo("a-product");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void chooses_a_product_that_starts_while_the_choice_is_being_made(int startsAtLook)
      throws Exception {
    addProductThatStartsAt(startsAtLook);
    addServer("a-container").started();
    assertThat(chosen()).isEqualTo("a-product");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void knows_a_product_that_starts_while_a_command_asks_for_it(int startsAtLook) throws Exception {
    addProductThatStartsAt(startsAtLook);
    var jvm = new TableJvm(null, folder);
    var choice = new ServerChoice(jvm.profiles, servers, jvm.settings, jvm.process);
    assertThat(choice.bestKnown()).isSameAs(servers.get("a-product"));
  }

  /**
   * A real product starts on its own thread, so it can start between any two of the agent's looks
   * at the servers.
   */
  private void addProductThatStartsAt(int look) {
    servers =
        new ConcurrentHashMap<>() {
          private int looks;

          @Override
          public Set<Map.Entry<String, Server>> entrySet() {
            if (++looks == look) {
              get("a-product").started();
            }
            return super.entrySet();
          }
        };
    addServer("a-product");
  }

  @Test
  void waits_for_at_most_a_minute() throws Exception {
    addServer("a-container").started();
    addServer("a-product");
    assertThat(chosen()).isEqualTo("a-container");
    assertThat(ticker.now()).isEqualTo(MINUTE);
  }

  @Test
  void waits_longer_for_a_server_that_a_thread_is_starting() throws Exception {
    addServer("a-container").started();
    ticker.at(Duration.ofMinutes(29), addStarting("a-framework")::started);
    assertThat(chosen()).isEqualTo("a-framework");
  }

  @Test
  void gives_up_on_a_start_that_never_returns() throws Exception {
    addServer("a-container").started();
    addStarting("a-framework");
    assertThat(chosen()).isEqualTo("a-container");
    assertThat(ticker.now()).isEqualTo(Duration.ofMinutes(30));
  }

  @Test
  void does_not_call_the_start_of_a_vendors_product_missed_while_it_is_under_way()
      throws Exception {
    brandedFor = List.of("a-product");
    addServer("a-container").started();
    ticker.at(Duration.ofMinutes(5), addStarting("a-product")::started);
    assertThat(chosen()).isEqualTo("a-product");
    assertThat(told).isEmpty();
  }

  @Test
  void the_minute_begins_when_a_server_could_report() throws Exception {
    addServer("a-component").started();
    var framework = addServer("a-framework");
    ticker.at(Duration.ofMinutes(30), () -> addServer("a-container").started());
    ticker.at(Duration.ofMinutes(30).plusSeconds(59), framework::started);
    assertThat(chosen()).isEqualTo("a-framework");
  }

  @Test
  void does_not_wait_for_a_product_known_only_by_a_shared_class() throws Exception {
    addServer("a-container").started();
    servers.put("a-product", new Server("a-product"));
    assertThat(chosen()).isEqualTo("a-container");
    assertThat(ticker.now()).isZero();
  }

  @Test
  void a_component_alone_never_reports() throws Exception {
    addServer("a-component").started();
    ticker.at(MINUTE, () -> addServer("a-framework").started());
    assertThat(chosen()).isEqualTo("a-framework");
  }

  @Test
  void a_part_waits_for_the_product_that_contains_it() throws Exception {
    write("whole", "product", "\"parts\": [\"a-product\"],");
    addServer("a-product").started();
    var whole = addServer("whole");
    ticker.at(MINUTE.minusSeconds(1), whole::started);
    assertThat(chosen()).isEqualTo("whole");
  }

  @Test
  void chooses_the_whole_over_a_part_of_higher_rank() throws Exception {
    write("whole", "container", "\"parts\": \"a-product\",");
    addServer("a-product").started();
    addServer("whole").started();
    assertThat(chosen()).isEqualTo("whole");
  }

  @Test
  void chooses_the_first_to_start_among_equal_ranks() throws Exception {
    write("second", "product", "");
    write("first", "product", "");
    addServer("first").started();
    addServer("second").started();
    addServer("a-product");
    assertThat(chosen()).isEqualTo("first");
  }

  @Test
  void chooses_a_named_server_only_after_a_minute() throws Exception {
    listen("jvm");
    listen(NamedServer.ID);
    assertThat(chosen()).isEqualTo(NamedServer.ID);
    assertThat(ticker.now()).isEqualTo(MINUTE);
  }

  @Test
  void a_named_server_with_an_early_first_report_waits_five_seconds() throws Exception {
    firstReport = MINUTE.minusSeconds(1);
    countsUnknownServers = true;
    listen("jvm");
    listen(NamedServer.ID);
    assertThat(chosen()).isEqualTo(NamedServer.ID);
    assertThat(ticker.now()).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void a_named_server_that_closes_its_port_again_waits_the_whole_minute() throws Exception {
    firstReport = Duration.ofSeconds(1);
    var ports = listen("jvm");
    listen(NamedServer.ID);
    var closing = Profiles.read(List.of()).get("jvm").hooks().get(3);
    ticker.at(Duration.ofSeconds(4), () -> ports.captured().keep(closing, getClass(), this));
    assertThat(chosen()).isEqualTo(NamedServer.ID);
    assertThat(ticker.now()).isEqualTo(MINUTE);
  }

  @Test
  void a_named_server_waits_ten_minutes_for_a_known_one() throws Exception {
    firstReport = Duration.ofSeconds(1);
    listen("jvm");
    listen(NamedServer.ID);
    var container = addServer("a-container");
    ticker.at(Duration.ofMinutes(10).minusSeconds(1), container::started);
    assertThat(chosen()).isEqualTo("a-container");
  }

  @Test
  void a_vendors_jar_reports_only_its_own_products() throws Exception {
    brandedFor = List.of("a-container");
    addServer("a-product").started();
    addServer("a-container").started();
    assertThat(chosen()).isEqualTo("a-container");
    assertThat(told).isEmpty();
  }

  @Test
  void warns_once_if_its_product_has_not_started_after_a_minute() throws Exception {
    brandedFor = List.of("a-product");
    addServer("a-container").started();
    var product = addServer("a-product");
    ticker.at(MINUTE.minusNanos(1), () -> assertThat(told).isEmpty());
    ticker.at(MINUTE.plusSeconds(1), product::started);
    assertThat(chosen()).isEqualTo("a-product");
    assertThat(told).containsExactly("A product");
  }

  @Test
  void a_component_that_a_vendor_has_named_is_not_expected_to_start() throws Exception {
    brandedFor = List.of("a-component", "a-product");
    addServer("a-component").started();
    ticker.at(MINUTE.plusSeconds(1), () -> addServer("a-product").started());
    assertThat(chosen()).isEqualTo("a-product");
    assertThat(told).isEmpty();
  }

  @Test
  void a_jvm_that_only_listens_reports_after_a_minute_if_that_is_asked_for() throws Exception {
    countsUnknownServers = true;
    listen("jvm");
    assertThat(chosen()).isEqualTo("jvm");
    assertThat(ticker.now()).isEqualTo(MINUTE);
  }

  @Test
  void without_the_setting_a_jvm_that_only_listens_never_reports() throws Exception {
    listen("jvm");
    ticker.at(Duration.ofDays(1), () -> addServer("a-container").started());
    assertThat(chosen()).isEqualTo("a-container");
    assertThat(told).containsExactly("something serves");
  }

  @Test
  void the_wait_of_a_listener_is_not_taken_from_that_of_a_container() throws Exception {
    countsUnknownServers = true;
    listen("jvm");
    var container = addServer("a-container");
    var framework = addServer("a-framework");
    ticker.at(Duration.ofMinutes(5), container::started);
    ticker.at(Duration.ofMinutes(5).plusSeconds(59), framework::started);
    assertThat(chosen()).isEqualTo("a-framework");
  }

  @Test
  void netty_reports_after_ten_seconds_and_before_a_jvm_that_only_listens() throws Exception {
    countsUnknownServers = true;
    listen("jvm");
    listen("netty");
    assertThat(chosen()).isEqualTo("netty");
    assertThat(ticker.now()).isEqualTo(Duration.ofSeconds(10));
  }

  @Test
  void netty_gives_way_to_any_container_that_starts_after_it() throws Exception {
    listen("netty");
    ticker.at(Duration.ofSeconds(9), () -> addServer("a-container").started());
    assertThat(chosen()).isEqualTo("a-container");
  }

  @Test
  void a_named_server_on_netty_keeps_its_name_and_version() throws Exception {
    listen("netty");
    listen(NamedServer.ID);
    assertThat(chosen()).isEqualTo(NamedServer.ID);
  }

  @Test
  void a_named_server_gives_way_to_the_operators_own_profile_of_such_an_id() throws Exception {
    write("netty", "product", "");
    listen(NamedServer.ID);
    addServer("netty").started();
    assertThat(chosen()).isEqualTo("netty");
  }

  @Test
  void pekko_in_a_web_application_waits_for_the_container_around_it() throws Exception {
    listen("pekko-http");
    ticker.at(MINUTE.multipliedBy(2), addServer("jetty")::started);
    assertThat(chosen()).isEqualTo("jetty");
  }

  @Test
  void a_guess_whose_port_is_closed_again_does_not_report() throws Exception {
    var netty = listen("netty");
    var closing = Profiles.read(List.of()).get("netty").hooks().get(5);
    ticker.at(Duration.ofSeconds(9), () -> netty.captured().keep(closing, getClass(), this));
    ticker.at(Duration.ofDays(1), () -> addServer("a-container").started());
    assertThat(chosen()).isEqualTo("a-container");
  }

  /** Starts a server by the first hook of its profile, with this test as its listener. */
  private Server listen(String id) throws Exception {
    var profiles = Profiles.read(List.of(), NamedServer.of(named()), Optional.empty());
    var hook = profiles.get(id).hooks().get(0);
    var server = new Server(id);
    server.recordPlaced(hook);
    assertThat(server.acceptSignal(hook)).isTrue();
    server.captured().keep(hook, getClass(), this);
    server.started();
    servers.put(id, server);
    return server;
  }

  private void write(String id, String rank, String more) throws IOException {
    Files.writeString(
        folder.resolve(id + ".json"),
        """
        {
          "id": "%s", "product": "A product", "rank": "%s", %s
          "capture": { "server": { "on": "exit of a.B.c()", "means": "started" } },
          "message": {}
        }
        """
            .formatted(id, rank, more));
  }

  @Test
  void a_server_without_a_profile_has_the_name_that_was_set() throws Exception {
    assertThat(NamedServer.of(named()).orElseThrow().product()).isEqualTo("My Server");
  }

  /** A server with a class that has been woven. */
  private Server addServer(String profile) {
    var server = new Server(profile);
    server.recordPlaced(OneServer.profile("").hooks().get(0));
    servers.put(profile, server);
    return server;
  }

  /** A server whose hooked class is this test, so that the current thread is inside it. */
  private Server addStarting(String profile) throws Exception {
    var text =
        Files.readString(folder.resolve(profile + ".json")).replace("a.B", getClass().getName());
    var server = addServer(profile);
    server.recordPlaced(ProfileReader.read(text).hooks().get(0));
    return server;
  }

  private String chosen() throws Exception {
    var arguments =
        "unknown-servers=%s,first-report=%s%s"
            .formatted(
                countsUnknownServers,
                firstReport,
                servers.containsKey(NamedServer.ID) ? ",product=Mine" : "");
    var brand = Map.of(Brand.PROFILES_OF_THE_BRAND, String.join(",", brandedFor));
    var settings = Settings.read(arguments, new FakeProcess(), brand);
    var profiles =
        Profiles.read(
            List.of(new File(folder.toString())), NamedServer.of(settings), Optional.empty());
    var choice = new ServerChoice(profiles, servers, settings, new FakeProcess());
    var waiter = new ChoiceWaiter(choice, profiles, servers, null, ticker);
    if (!waiter.awaitStart()) {
      told.add(choice.loadedProductOfVendor().orElse("something serves"));
    }
    return waiter.awaitChoice().profile();
  }

  private static Settings named() throws BadSetting {
    return Settings.read(
        "product=My Server,version=2.4.1", ProcessValues.ofThisProcess(), Map.of());
  }
}
