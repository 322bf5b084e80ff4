package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.Wait;
import dev.usagetelemetry.it.shop.MicronautShop;
import dev.usagetelemetry.it.shop.QuarkusShop;
import dev.usagetelemetry.it.shop.Setup;
import dev.usagetelemetry.it.shop.Shape;
import dev.usagetelemetry.it.shop.Shop;
import dev.usagetelemetry.it.shop.SpringBootShop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An operator writes settings of the agent into the configuration of a real application. */
@Tag("full")
@Tag("any-jdk")
class MisplacedSettingsIT {

  @TempDir Path directory;

  static Stream<Shop> shops() throws IOException {
    return Stream.of(
        new SpringBootShop(TestedVersions.newest("spring-boot"), Shape.WORKER),
        new MicronautShop(TestedVersions.newest("micronaut"), Shape.WORKER),
        new QuarkusShop(TestedVersions.newest("quarkus"), Shape.WORKER));
  }

  @ParameterizedTest
  @MethodSource("shops")
  void the_log_and_status_name_them_but_no_variable_and_no_system_property(Shop shop)
      throws Exception {
    shop.build(Files.createDirectory(directory.resolve("build")));
    var setup =
        new Setup()
            .withProperty("usage.telemetry.privacy=strict")
            .withProperty("usage.telemetry.company=${PLANTED-without-a-value}");
    var line = " has no effect in an application's configuration. Use the environment variable ";
    var privacy = "usage.telemetry.privacy" + line + "USAGE_TELEMETRY_PRIVACY instead";
    var company = "usage.telemetry.company" + line + "USAGE_TELEMETRY_COMPANY instead";
    try (var receiver = new Receiver();
        var process =
            shop.withAgent(setup, directory.resolve("shop"), QuickSettings.reportingTo(receiver))
                .variable("USAGE_TELEMETRY_THIRD_PARTY", "false")
                .option("-Dusage.telemetry.ids=none")
                .start()) {
      Wait.until("two messages", () -> receiver.bodies().size() >= 2);
      var status = AgentTool.in(directory).succeed("status %s", process.pidOfJvm());

      assertThat(status.lines().filter(each -> each.startsWith("Ignored")))
          .containsExactlyInAnyOrder("Ignored    " + privacy, "Ignored    " + company);
      assertThat(process.console()).containsOnlyOnce(privacy).containsOnlyOnce(company);
    }
  }
}
