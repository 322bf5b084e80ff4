package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.WarLoader;
import dev.usagetelemetry.capture.LiveDeployments;
import dev.usagetelemetry.recognize.Server;
import java.lang.ref.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One war has the servers a and b, and another war the server x. The profile's stop counts only for
 * the JVM's latest server. In a life such as "abxa", each letter starts its server, or stops it if
 * it runs.
 */
class ServersOfEachWarTest {

  private static final String SHOP =
      """
      {
        "id": "shop", "product": "Shop", "rank": "framework",
        "optOut": { "if": "server.quiet", "setting": "quiet" },
        "capture": {
          "server": { "on": "exit of shop.Till.start()", "means": "started" },
          "port": { "on": "exit of shop.Till.bind()", "means": "started" },
          "close": { "on": "entry of shop.Till.close(java.lang.String)", "if": "argument 1 = 'server'", "means": "stopping" },
          "stop": { "on": "entry of shop.Till.stop()", "if": "this = server", "means": "stopping" }
        },
        "message": {}
      }
      """;

  /** A server. Its switch is unreadable if {@code quiet} is null. */
  public static class Till {
    public @Nullable Boolean quiet = false;
  }

  private final Server shop = new Server("shop");
  private final Set<Character> running = new HashSet<>();
  private WarLoader firstWar;
  private WarLoader secondWar;
  private Map<Character, Object> servers;
  private AgentContext agent;

  @BeforeEach
  void deploy(@TempDir Path directory) throws Exception {
    var jvm = new Jvm();
    jvm.arguments = "endpoint=https://telemetry.example.org/";
    agent = jvm.agentWith(Files.writeString(directory.resolve("shop.json"), SHOP));
    agent.servers().put("shop", shop);
    firstWar = WarLoader.below(getClass().getClassLoader());
    secondWar = WarLoader.below(getClass().getClassLoader());
    var first = firstWar.copy(Till.class).getConstructor();
    var second = secondWar.copy(Till.class).getConstructor();
    servers = Map.of('a', first.newInstance(), 'b', first.newInstance(), 'x', second.newInstance());
  }

  /** Returns each life of six steps that begins in the first war and reaches the second. */
  static List<String> lives() {
    var lives = Stream.of("a");
    for (var step = 1; step < 6; step++) {
      lives = lives.flatMap(life -> Stream.of(life + "a", life + "b", life + "x"));
    }
    return lives.filter(life -> life.contains("x")).toList();
  }

  @ParameterizedTest
  @MethodSource("lives")
  void a_war_counts_and_can_abandon_a_server_as_long_as_one_of_its_servers_runs(String life)
      throws Exception {
    live(life);
    var firstServes = running.contains('a') || running.contains('b');

    assertThat(deployments().ofComponent())
        .hasSize((firstServes ? 1 : 0) + (running.contains('x') ? 1 : 0));
    firstWar.undeploy();
    assertThat(deployments().hasAbandonedServer(true)).isEqualTo(firstServes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ax", "axa", "abxb", "abbbxb", "abxab", "axbbx"})
  void a_war_can_opt_out_until_the_profile_has_signaled_its_stop(String life) throws Exception {
    live(life);
    setSwitchOfFirstWar(true);

    assertThat(consent()).isEqualTo("opted out by quiet");
  }

  @ParameterizedTest
  @ValueSource(strings = {"axa", "abxab", "abxba"})
  void a_war_whose_servers_have_stopped_holds_nothing_back(String life) throws Exception {
    live(life);
    setSwitchOfFirstWar(null);

    assertThat(consent()).isEqualTo("nobody has opted out");
  }

  @Test
  void a_restart_leaves_no_server_behind_if_two_captures_signal_each_start() throws Exception {
    for (var name : List.of("a", "b")) {
      fire("port", servers.get(name.charAt(0)));
      live(name + name);
    }
    live("x");

    assertThat(deployments().ofComponent()).hasSize(1);
  }

  @Test
  void a_stop_whose_condition_compares_a_text_ends_all_servers_of_its_war() throws Exception {
    live("xab");
    fire("close", servers.get('b'));

    assertThat(deployments().ofComponent()).hasSize(1);
  }

  @Test
  void a_start_hook_that_brings_ever_new_objects_leaves_only_the_latest_to_stop() throws Exception {
    var requests = new ArrayList<Object>();
    for (var i = 0; i < 5_000; i++) {
      requests.add(servers.get('a').getClass().getConstructor().newInstance());
      fire("server", requests.get(i));
    }
    live("aax");

    try {
      assertThat(deployments().ofComponent()).hasSize(1);
    } finally {
      Reference.reachabilityFence(requests);
    }
  }

  @Test
  void the_messages_resume_once_all_wars_are_removed() throws Exception {
    live("ax");
    assertThat(consent()).isEqualTo("nobody has opted out");
    setSwitchOfFirstWar(null);
    live("x");
    assertThat(consent()).contains("cannot read quiet");

    firstWar.undeploy();
    secondWar.undeploy();
    setSwitch('x', null);

    assertThat(consent()).isEqualTo("nobody has opted out");
  }

  private void live(String life) throws Exception {
    for (var i = 0; i < life.length(); i++) {
      var server = servers.get(life.charAt(i));
      if (running.add(life.charAt(i))) {
        fire("server", server);
        shop.started();
      } else {
        running.remove(life.charAt(i));
        stop(server);
      }
    }
  }

  private void stop(Object server) throws Exception {
    if (shop.captured().holds("server", server)) {
      fire("stop", server);
      shop.stopping(server);
    } else {
      shop.captured().recordDeclinedStop("server", server);
    }
  }

  private void fire(String slot, Object server) throws Exception {
    for (var hook : agent.profiles().get("shop").hooks()) {
      if (hook.slot().equals(slot)) {
        shop.recordPlaced(hook);
        shop.captured().keep(hook, server.getClass(), server);
      }
    }
  }

  private void setSwitchOfFirstWar(@Nullable Boolean quiet) throws Exception {
    setSwitch('a', quiet);
    setSwitch('b', quiet);
  }

  private void setSwitch(char name, @Nullable Boolean quiet) throws Exception {
    var server = servers.get(name);
    server.getClass().getField("quiet").set(server, quiet);
  }

  private LiveDeployments deployments() {
    return new ServerReaders(agent, shop).deployments();
  }

  private String consent() throws Exception {
    return agent.consentFor(agent.profiles().header("tomcat")).describe();
  }
}
