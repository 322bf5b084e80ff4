package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.WarLoader;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.report.MessageAssembler.Occasion;
import dev.usagetelemetry.report.MessageJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message describes no server that has stopped, and no war that its container has ended. */
class EndedServersTest {

  private static final String SHOP =
      """
      { "id": "shop", "product": "Shop",
        "capture": {
          "server": { "on": "exit of shop.Shop.start()", "means": "started" },
          "stop": { "on": "entry of shop.Shop.stop()", "means": "stopping" },
          "tls": { "on": "construction of shop.Tls()", "keep": "%s" },
          "carts": { "on": "construction of shop.Cart()", "keep": "all" }
        },
        "message": { "shop": {
          "tls": { "flag": "tls exists", "about": "A" },
          "ciphers": { "number": ["tls.size", "0"], "about": "A" },
          "carts": { "count": "carts", "about": "A" } } } }
      """;

  /** Any object of a server. */
  public static class Part {
    public int size;
  }

  @TempDir Path directory;
  private final Server shop = new Server("shop");
  private final List<Object> alive = new ArrayList<>();
  private AgentContext agent;
  private ServerMessageSender sender;

  @ParameterizedTest
  @ValueSource(strings = {"latest", "first", "settled"})
  void a_new_server_does_not_report_a_part_of_the_old_one(String keep) throws Exception {
    use(keep);
    fire("tls", part(7));
    var old = fire("server", part(0));
    assertThat(fields()).isEqualTo("{\"tls\":true,\"ciphers\":7}");

    fire("stop", old);
    fire("server", part(0));

    assertThat(fields()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"latest", "first", "settled"})
  void a_new_server_reports_the_part_that_was_built_for_it(String keep) throws Exception {
    use(keep);
    fire("tls", part(7));
    fire("stop", fire("server", part(0)));

    fire("tls", part(9));
    fire("server", part(0));

    assertThat(fields()).isEqualTo("{\"tls\":true,\"ciphers\":9}");
  }

  @Test
  void a_first_capture_that_passes_over_the_new_part_does_not_report_the_old_one()
      throws Exception {
    use("first");
    fire("tls", part(7));
    fire("stop", fire("server", part(0)));

    fire("server", part(0));
    fire("tls", part(9));

    assertThat(fields()).isEmpty();
  }

  @Test
  void the_same_server_reports_a_part_that_it_still_has() throws Exception {
    use("latest");
    fire("tls", part(7));
    var server = fire("server", part(0));

    fire("stop", server);
    fire("server", server);

    assertThat(fields()).isEqualTo("{\"tls\":true,\"ciphers\":7}");
  }

  @Test
  void a_removed_war_gives_no_field_and_the_last_one_ends_the_messages() throws Exception {
    use("latest");
    var first = deploy(4);
    var second = deploy(64);
    assertThat(fields()).isEqualTo("{\"tls\":true,\"ciphers\":64,\"carts\":2}");

    second.undeploy();
    assertThat(fields()).isEqualTo("{\"tls\":true,\"ciphers\":4,\"carts\":1}");
    assertThat(sender.isUndeployed()).isFalse();

    first.undeploy();
    assertThat(sender.isUndeployed()).isTrue();

    deploy(8);
    assertThat(sender.isUndeployed()).isFalse();
    assertThat(fields()).isEqualTo("{\"tls\":true,\"ciphers\":8,\"carts\":1}");
  }

  @Test
  void a_removed_war_whose_server_has_not_stopped_goes_on_reporting() throws Exception {
    use("latest");
    shop.recordPlaced(hook("stop"));

    deploy(4).undeploy();

    assertThat(sender.isUndeployed()).isFalse();
    assertThat(fields()).isEqualTo("{\"tls\":true,\"ciphers\":4,\"carts\":1}");
  }

  private void use(String keep) throws Exception {
    var profile = Files.writeString(directory.resolve("shop.json"), SHOP.formatted(keep));
    agent = new Jvm().agentWith(profile);
    agent.servers().put("shop", shop);
    sender = new ServerReporter(agent, shop, agent.profiles().header("shop")).messages();
  }

  private WarLoader deploy(int ciphers) throws Exception {
    var war = WarLoader.below(getClass().getClassLoader());
    var type = war.copy(Part.class);
    var tls = type.getConstructor().newInstance();
    type.getField("size").set(tls, ciphers);
    fire("tls", tls);
    fire("carts", type.getConstructor().newInstance());
    fire("server", type.getConstructor().newInstance());
    return war;
  }

  private static Part part(int size) {
    var part = new Part();
    part.size = size;
    return part;
  }

  private Object fire(String slot, Object object) throws Exception {
    alive.add(object);
    var hook = hook(slot);
    shop.recordPlaced(hook);
    shop.captured().keep(hook, object.getClass(), object);
    if (hook.meaning() == Hook.Meaning.STARTED) {
      shop.started();
    } else if (hook.meaning() == Hook.Meaning.STOPPING) {
      shop.stopping(object);
    }
    return object;
  }

  private Hook hook(String slot) throws Exception {
    var hooks = agent.profiles().get("shop").hooks();
    return hooks.stream().filter(hook -> hook.slot().equals(slot)).findFirst().orElseThrow();
  }

  /** Returns the section of the shop's own fields; empty if the message has none. */
  private String fields() throws Exception {
    var message = MessageJson.compact(sender.assembler().report(Occasion.PREVIEW).message());
    return message.contains("\"shop\":") ? message.replaceAll(".*\"shop\":(.*?}).*", "$1") : "";
  }
}
