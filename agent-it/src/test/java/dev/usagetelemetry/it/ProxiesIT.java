package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Json;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.shop.MicronautShop;
import dev.usagetelemetry.it.shop.QuarkusShop;
import dev.usagetelemetry.it.shop.Setup;
import dev.usagetelemetry.it.shop.Shape;
import dev.usagetelemetry.it.shop.Shop;
import dev.usagetelemetry.it.shop.SpringBootShop;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The getter of a proxy is the bean's. Its field is unknown, unless the agent can find the bean, as
 * in CDI. A bean of a generated class that is no proxy has its fields.
 */
@Tag("full")
@Tag("any-jdk")
class ProxiesIT {

  @TempDir Path directory;

  static List<Shop> shops() throws IOException {
    return List.of(
        new SpringBootShop(TestedVersions.newest("spring-boot"), Shape.WORKER),
        new QuarkusShop(TestedVersions.newest("quarkus"), Shape.WORKER),
        new MicronautShop(TestedVersions.newest("micronaut"), Shape.WORKER));
  }

  @ParameterizedTest
  @MethodSource("shops")
  void the_proxies_of_a_framework_are_told_from_its_beans(Shop shop) throws Exception {
    shop.build(directory);
    try (var receiver = new Receiver()) {
      var settings = QuickSettings.reportingTo(receiver);
      assertTellsThemApart(
          shop.withAgent(new Setup(), directory, settings), receiver, shop instanceof QuarkusShop);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"weld", "hibernate and guice"})
  void the_proxies_of_a_library_are_told_from_its_objects(String library) throws Exception {
    var jars =
        Artifacts.classPath(
            "shop-libraries",
            "org.jboss.weld.se:weld-se-core:6.0.4.Final",
            "org.hibernate.orm:hibernate-core:7.1.7.Final",
            "com.h2database:h2:2.3.232",
            "com.google.inject:guice:7.0.0");
    var sources = List.of("shop/Engine.java", "shop/LibraryShop.java");
    var classes = ClientSources.compile(Built.jdk(), jars, sources, directory.resolve("classes"));
    try (var receiver = new Receiver()) {
      assertTellsThemApart(
          new JavaCommand(directory)
              .agent("profiles=" + Shop.engineProfile() + "," + QuickSettings.reportingTo(receiver))
              .main(classes + File.pathSeparator + jars, "planted.LibraryShop", library),
          receiver,
          library.equals("weld"));
    }
  }

  private static void assertTellsThemApart(JavaCommand command, Receiver receiver, boolean isCdi)
      throws IOException {
    try (var process = command.start()) {
      process.awaitOnConsole(Shop.OPEN);
      var message = receiver.awaitAny();

      assertThat(message.get("forwarding"))
          .isEqualTo(Json.unquoted(isCdi ? "{field: 8, getter: 8}" : "{getter: 8}"));
      assertThat(message.get("itself")).isEqualTo(Json.unquoted("{field: 8}"));
      assertThat(process.console().contains("engine.forwarding.workers is a field of a proxy"))
          .isEqualTo(!isCdi);
    }
  }
}
