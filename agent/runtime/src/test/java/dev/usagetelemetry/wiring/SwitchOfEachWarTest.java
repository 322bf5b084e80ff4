package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.recognize.Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Several wars of a product run in a Tomcat, and each war has its own telemetry switch. */
class SwitchOfEachWarTest {

  private static final String SHOP =
      """
      {
        "id": "shop", "product": "Shop", "rank": "framework",
        "optOut": { "if": "%s", "setting": "quiet" },
        "capture": {
          "options": { "on": "construction of shop.Options()" },
          "all": { "on": "construction of shop.Options()", "keep": "all" },
          "start": { "on": "exit of shop.Options.start()", "means": "started" },
          "stop": { "on": "entry of shop.Options.stop()", "means": "stopping" }
        },
        "message": {}
      }
      """;

  /** The settings of one war. Its switch is unreadable if {@code quiet} is null. */
  public static class Options {
    public final @Nullable Boolean quiet;

    public Options(@Nullable Boolean quiet) {
      this.quiet = quiet;
    }
  }

  private final Server shop = new Server("shop");
  private final List<Object> wars = new ArrayList<>();
  private AgentContext agent;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "false, false, nobody has opted out",
    "     , false, 'opted out, since the agent cannot read quiet (has no value)'",
    "false,      , 'opted out, since the agent cannot read quiet (has no value)'",
    "     , true,  opted out by quiet",
    "true,       , opted out by quiet"
  })
  void an_unreadable_switch_holds_messages_back_and_a_readable_no_wins(
      @Nullable Boolean older, @Nullable Boolean newer, String expected) throws Exception {
    load("options.quiet");
    start(older);
    start(newer);

    assertThat(consent().describe()).isEqualTo(expected);
  }

  @Test
  void an_unreadable_switch_counts_until_its_own_war_stops() throws Exception {
    load("options.quiet");
    var readable = start(false);
    assertThat(consent()).isInstanceOf(Consent.Granted.class);
    var unreadable = start(null);
    start(false);

    stop(readable);
    assertThat(consent().because()).contains("cannot read quiet");

    stop(unreadable);
    assertThat(consent()).isInstanceOf(Consent.Granted.class);
  }

  @Test
  void a_switch_in_a_set_is_readable_in_wars_that_embed_the_product_without_a_start()
      throws Exception {
    load("all exists and any(all, it.quiet)");
    deploy(false);
    deploy(false);

    assertThat(consent().describe()).isEqualTo("nobody has opted out");
  }

  private void load(String condition) throws Exception {
    var jvm = new Jvm();
    jvm.arguments = "endpoint=https://telemetry.example.org/";
    agent =
        jvm.agentWith(Files.writeString(directory.resolve("a.json"), SHOP.formatted(condition)));
    agent.servers().put("shop", shop);
  }

  private Object deploy(@Nullable Boolean quiet) throws Exception {
    var type = new CopyingLoader(getClass().getClassLoader()).copy(Options.class);
    var war = type.getConstructor(Boolean.class).newInstance(quiet);
    wars.add(war);
    fire("options", war);
    fire("all", war);
    return war;
  }

  private Object start(@Nullable Boolean quiet) throws Exception {
    var war = deploy(quiet);
    fire("start", war);
    shop.started();
    return war;
  }

  private void stop(Object war) throws Exception {
    fire("stop", war);
    shop.stopping(war);
  }

  private void fire(String slot, Object war) throws Exception {
    for (var hook : agent.profiles().get("shop").hooks()) {
      if (hook.slot().equals(slot)) {
        shop.recordPlaced(hook);
        shop.captured().keep(hook, war.getClass(), war);
      }
    }
  }

  private Consent consent() throws Exception {
    return agent.consentFor(agent.profiles().header("tomcat"));
  }
}
