package dev.usagetelemetry.it.shop;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The shop in Micronaut. From version 5 on, it runs on Java 25. */
public final class MicronautShop extends Shop {

  private ClassPathShop built;

  public MicronautShop(String version, Shape shape) {
    super(version, shape);
  }

  @Override
  String framework() {
    return "micronaut";
  }

  @Override
  List<Source> sources() {
    var sources =
        new ArrayList<>(
            List.of(
                Source.PROPERTIES,
                Source.YAML,
                Source.FILE_OF_A_PROFILE,
                Source.PLACEHOLDER,
                Source.OVERRIDDEN,
                Source.OVERRIDDEN_PLACEHOLDER,
                Source.MICRONAUT_JSON));
    if (shape != Shape.DEPLOYED) {
      sources.add(Source.ARGUMENT);
    }
    return sources;
  }

  @Override
  void compile(Path classes) throws IOException {
    var serves = shape == Shape.WEB;
    var libraries =
        Artifacts.folder(
            "shop-micronaut-" + version + "-" + serves,
            "io.micronaut:micronaut-%s:%s"
                .formatted(serves ? "http-server-netty" : "context", version),
            "io.micronaut:micronaut-inject-java:" + version,
            "io.micronaut:micronaut-jackson-databind:" + version,
            "org.yaml:snakeyaml:2.4",
            "org.slf4j:slf4j-simple:2.0.17");
    var tomcat = Run.newest("tomcat");
    built =
        new ClassPathShop(
            version.startsWith("4.") ? tomcat : tomcat.within(25, 25), libraries, classes);
    if (shape == Shape.DEPLOYED) {
      built.compile(shape, "MicronautWar");
    } else {
      built.compile(shape, "Engine", "MicronautShop");
    }
  }

  @Override
  JavaCommand launch(Setup setup, Path directory) throws IOException {
    return built
        .command(shape, "MicronautShop", setup, directory)
        .variable("MICRONAUT_ENV_DEDUCTION", "false")
        .variable("MICRONAUT_SERVER_HOST", "127.0.0.1")
        .variable("MICRONAUT_SERVER_PORT", "-1");
  }
}
