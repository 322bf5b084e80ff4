package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.shop.Setup;
import dev.usagetelemetry.it.shop.Shape;
import dev.usagetelemetry.it.shop.Shop;
import dev.usagetelemetry.it.shop.SpringBootShop;
import java.io.IOException;
import java.nio.file.Path;

/** A small web application on the newest Spring Boot. */
record SpringBootProgram(String version, Shop shop, Path directory) implements Program {

  static SpringBootProgram in(Path directory) throws IOException {
    var version = TestedVersions.newest("spring-boot");
    var shop = new SpringBootShop(version, Shape.WEB);
    shop.build(directory);
    return new SpringBootProgram(version, shop, directory);
  }

  @Override
  public String title() {
    return "Spring Boot " + version;
  }

  @Override
  public String id() {
    return "spring-boot";
  }

  @Override
  public JavaCommand command() throws IOException {
    return shop.command(new Setup(), directory);
  }

  @Override
  public String saysWhenUp() {
    return Shop.OPEN;
  }
}
