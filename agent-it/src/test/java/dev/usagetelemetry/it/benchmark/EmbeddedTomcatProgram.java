package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.OldJava;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;

/** An embedded Tomcat in the version that runs on every JDK. */
record EmbeddedTomcatProgram(String version, String libraries, Path classes) implements Program {

  static EmbeddedTomcatProgram on(Place place, Path directory) throws IOException {
    var version = OldJava.of("tomcat").orElseThrow().version();
    var libraries =
        Artifacts.classPath(
            "tomcat-embed-" + version, "org.apache.tomcat.embed:tomcat-embed-core:" + version);
    var source = "benchmark/EmbeddedTomcat.java";
    return new EmbeddedTomcatProgram(
        version, libraries, ClientSources.compile(place.jdk(), libraries, source, directory));
  }

  @Override
  public String title() {
    return "Tomcat " + version + ", embedded";
  }

  @Override
  public String id() {
    return "tomcat";
  }

  @Override
  public JavaCommand command() {
    return new JavaCommand(classes).main(classes + ":" + libraries, "EmbeddedTomcat");
  }

  @Override
  public String saysWhenUp() {
    return "started";
  }
}
