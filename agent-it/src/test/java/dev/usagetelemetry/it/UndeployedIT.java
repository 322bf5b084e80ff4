package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.shop.Setup;
import dev.usagetelemetry.it.shop.Shape;
import dev.usagetelemetry.it.shop.Shop;
import dev.usagetelemetry.it.shop.SpringBootShop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Spring Boot application comes to a Tomcat and goes again between two messages. */
@Tag("full")
@Tag("any-jdk")
class UndeployedIT {

  private static final String ARCHIVE = "PLANTED-base/webapps/shop.war";

  @TempDir Path directory;

  @Test
  void its_no_stays() throws Exception {
    var setup = new Setup().withProperty("usage.telemetry.opt-out=true");
    try (var receiver = new Receiver();
        var tomcat = deployAfterTheDisclosure(setup, receiver)) {
      tomcat.awaitOnConsole(Shop.OPEN);
      Files.delete(directory.resolve(ARCHIVE));
      tomcat.awaitOnConsole("Undeploying context [/shop]");

      assertThat(status(tomcat))
          .contains("opted out by usage.telemetry.opt-out in the application's configuration");
    }
  }

  /** Tomcat logs a stack trace for each class that somebody asks a stopped application for. */
  @Test
  void one_that_has_failed_is_left_alone_and_holds_nothing_back() throws Exception {
    var setup = new Setup().withProperty("spring.autoconfigure.exclude=java.lang.String");
    try (var receiver = new Receiver();
        var tomcat = deployAfterTheDisclosure(setup, receiver)) {
      tomcat.awaitOnConsole("Error deploying web application archive");

      assertThat(status(tomcat)).contains("nobody has opted out");
      assertThat(tomcat.console()).doesNotContain("Illegal access");
    }
  }

  private JavaProcess deployAfterTheDisclosure(Setup setup, Receiver receiver) throws IOException {
    var shop = new SpringBootShop(TestedVersions.newest("spring-boot"), Shape.DEPLOYED);
    shop.build(directory.resolve("built"));
    var command = shop.withAgent(setup, directory, "endpoint=" + receiver.url());
    var aside = Files.move(directory.resolve(ARCHIVE), directory.resolve("shop.war"));
    var tomcat = command.start();
    tomcat.awaitOnConsole("To opt out, set");
    Files.move(aside, directory.resolve(ARCHIVE));
    return tomcat;
  }

  private String status(JavaProcess tomcat) throws IOException {
    return AgentTool.in(directory).succeed("status %s", tomcat.pidOfJvm());
  }
}
