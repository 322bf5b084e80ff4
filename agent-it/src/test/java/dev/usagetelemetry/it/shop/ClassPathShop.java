package dev.usagetelemetry.it.shop;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A shop that javac has built, and that has its configuration on the class path.
 *
 * @param tomcat that it may be deployed into, with the JDK that it runs on in any case
 * @param libraries a folder of jars
 */
record ClassPathShop(Run tomcat, Path libraries, Path classes) {

  /** Compiles classes of {@code src/test/clients/shop}. */
  void compile(Shape shape, String... names) throws IOException {
    var servlets =
        shape == Shape.DEPLOYED
            ? File.pathSeparator + Tomcat.home(tomcat.version()).resolve("lib/servlet-api.jar")
            : "";
    var sources = List.of(names).stream().map(name -> "shop/" + name + ".java").toList();
    ClientSources.compile(tomcat.jdk(), jars() + servlets, sources, classes);
  }

  private String jars() throws IOException {
    try (var files = Files.list(libraries)) {
      return files.map(Path::toString).sorted().collect(joining(File.pathSeparator));
    }
  }

  WebArchive archive() throws IOException {
    return WebArchive.running().with("WEB-INF/lib", libraries).with("WEB-INF/classes", classes);
  }

  JavaCommand command(Shape shape, String main, Setup setup, Path directory) throws IOException {
    var configuration = setup.writeTo(directory.resolve("resources"));
    if (shape == Shape.DEPLOYED) {
      var archive =
          archive()
              .with("WEB-INF/web.xml", "<web-app>" + setup.descriptor + "</web-app>")
              .with("WEB-INF/classes", configuration);
      return new Tomcat(tomcat, directory).deploy("shop", archive).command();
    }
    var classPath = String.join(File.pathSeparator, configuration + "", classes + "", jars());
    return new JavaCommand(directory)
        .on(tomcat.jdk())
        .option("-Xmx200m")
        .main(classPath, "planted." + main, setup.arguments.toArray(String[]::new));
  }
}
