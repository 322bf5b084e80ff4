package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.ManyRoutes;
import dev.usagetelemetry.it.process.AgentTool;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A vendor's jar with lists that the build has made, as long as they may be. */
class GeneratedListsIT {

  @TempDir Path directory;

  @Test
  void a_thousand_routes_and_classes_are_counted_and_no_name_of_a_customer_leaves()
      throws Exception {
    var shop = ManyRoutes.build(directory, 1000);
    assertThat(
            AgentTool.in(directory)
                .succeed("check %s --classpath %s", shop.profile(), shop.classes()))
        .contains("0 findings");
    try (var receiver = new Receiver();
        var server =
            shop.command().agent(shop.brand(), QuickSettings.reportingTo(receiver)).start()) {
      var message = receiver.awaitAny();
      assertThat(message.get("routes")).hasSize(1000);
      assertThat(message.at("/routes/Route7Get").asInt()).isEqualTo(1);
      assertThat(message.get("commands")).hasSize(1001);
      assertThat(message.at("/commands/Route7").asInt()).isEqualTo(1);
      assertThat(message.at("/commands/Other").asInt()).isEqualTo(1);
      server.awaitOnConsole("Route0Get");
      assertThat(server.console() + message)
          .doesNotContain("Secret")
          .containsIgnoringCase("deprecated");
    }
  }
}
