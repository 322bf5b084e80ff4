package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.Tomcat;
import java.io.IOException;
import java.nio.file.Path;

/** Finds the class files of a server version: the ones that its test starts. */
final class ServerFiles {

  private ServerFiles() {}

  /**
   * A folder with jars at any depth: the distribution, or the artifacts that {@code libraries.txt}
   * lists, in the form that {@link Artifacts} has for them.
   *
   * @param server id of its profile
   */
  static Path of(String server, String version) throws IOException {
    return switch (server) {
      case "artemis" -> Artemis.files(version);
      case "elasticsearch", "opensearch" ->
          zip("org." + server + ".distribution.integ-test-zip", server, version);
      case "flink" -> Flink.jars(version);
      case "glassfish" ->
          zip("org.glassfish.main.distributions", "glassfish", version).resolve("glassfish");
      case "infinispan" -> Infinispan.jars(version);
      case "jetty" ->
          Artifacts.distribution("org.eclipse.jetty", "jetty-home", version, "tar.gz", "");
      case "kafka" -> Path.of(Kafka.classPath(version).replace("/*", ""));
      case "keycloak" -> zip("org.keycloak", "keycloak-quarkus-dist", version);
      case "open-liberty" -> zip("io.openliberty", "openliberty-runtime", version);
      case "quarkus" -> BuiltApplication.quarkus(version);
      case "spark" -> Spark.jars(version);
      case "spring-boot" -> BuiltApplication.springBoot(version, "web", "tomcat");
      case "tomcat" -> Tomcat.home(version);
      case "wildfly" -> zip("org.wildfly", "wildfly-dist", version);
      default -> libraries(server, version);
    };
  }

  private static Path zip(String group, String artifact, String version) throws IOException {
    return Artifacts.distribution(group, artifact, version, "zip", "");
  }

  /** The jars that a server's {@code libraries.txt} lists, and those that they need. */
  static Path libraries(String server, String version) throws IOException {
    var artifacts =
        Resource.lines("/servers/" + server + "/libraries.txt").stream()
            .map(line -> line.replace("VERSION", version));
    return Artifacts.folder(server + "-" + version, artifacts.toArray(String[]::new));
  }
}
