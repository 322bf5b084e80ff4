package dev.usagetelemetry.it.shop;

import dev.usagetelemetry.it.artifact.Applications;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The shop in Quarkus, which makes no web archives. */
public final class QuarkusShop extends Shop {

  private Path jar;

  public QuarkusShop(String version, Shape shape) {
    super(version, shape);
  }

  @Override
  String framework() {
    return "quarkus";
  }

  @Override
  List<Source> sources() {
    return List.of(
        Source.PROPERTIES,
        Source.FILE_OF_A_PROFILE,
        Source.PLACEHOLDER,
        Source.OVERRIDDEN,
        Source.PREFIX_OF_A_PROFILE,
        Source.DOT_ENV);
  }

  @Override
  void compile(Path classes) throws IOException {
    var extension = shape == Shape.WEB ? "vertx-http" : "arc";
    jar =
        Applications.build(
                "quarkus-shop", Map.of("quarkus.platform.version", version, "extension", extension))
            .resolve("quarkus-app/quarkus-run.jar");
  }

  @Override
  JavaCommand launch(Setup setup, Path directory) throws IOException {
    setup.writeTo(directory.resolve("config"));
    return new JavaCommand(directory)
        .option("-Xmx200m", "-Dquarkus.http.host=127.0.0.1", "-Dquarkus.http.port=0")
        .jar(jar);
  }
}
