package dev.usagetelemetry.it.shop;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Jdk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The shop in Spring Boot. Before version 3, it runs on Java 8. */
public final class SpringBootShop extends Shop {

  private ClassPathShop built;

  public SpringBootShop(String version, Shape shape) {
    super(version, shape);
  }

  @Override
  String framework() {
    return "spring boot";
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
                Source.SPRING_JSON));
    sources.addAll(
        shape == Shape.DEPLOYED
            ? List.of(Source.CONTEXT_PARAMETER, Source.JNDI)
            : List.of(Source.ARGUMENT));
    return sources;
  }

  @Override
  void compile(Path classes) throws IOException {
    var starter = "org.springframework.boot:spring-boot-starter%s:" + version;
    var name = "shop-spring-boot-" + version + "-" + shape;
    var libraries =
        switch (shape) {
          case WEB -> Artifacts.folder(name, starter.formatted("-web"));
          case WORKER -> Artifacts.folder(name, starter.formatted(""));
          case DEPLOYED ->
              Artifacts.folder(
                  name,
                  starter.formatted("-web"),
                  "-org.springframework.boot:spring-boot-starter-tomcat");
        };
    var tomcat =
        version.compareTo("3") < 0
            ? new Run(TestedVersions.oldest("tomcat"), 8, Jdk.required(8))
            : Run.newest("tomcat");
    built = new ClassPathShop(tomcat, libraries, classes);
    if (shape == Shape.DEPLOYED) {
      var initializer = version.startsWith("1.") ? "OldSpringWar" : "SpringWar";
      built.compile(shape, "Engine", "SpringShop", initializer);
    } else {
      built.compile(shape, "Engine", "SpringShop");
    }
  }

  /** The built shop, for a server that is already running. */
  public WebArchive archive() throws IOException {
    return built.archive();
  }

  @Override
  JavaCommand launch(Setup setup, Path directory) throws IOException {
    return built
        .command(shape, "SpringShop", setup, directory)
        .variable("SERVER_ADDRESS", "127.0.0.1")
        .variable("SERVER_PORT", "0");
  }
}
