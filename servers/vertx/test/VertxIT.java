package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.ShadedJar;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.AgentPromises;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program with Vert.x that serves, alone and clustered, and one that does not. */
class VertxIT extends ServerTrial<EmbeddedProgram> {

  /** Of the Netty that the clustered version has; a classifier follows. */
  private static final String EPOLL = "io.netty:netty-transport-native-epoll:4.2.9.Final:";

  VertxIT() {
    super("vertx", "alone", 1, (run, directory) -> new EmbeddedProgram("vertx", run, directory));
  }

  @Override
  void use(RunningServer<EmbeddedProgram> node) throws Exception {
    var user = node.server().user(0);
    user.send("GET", "/PLANTED/deploy");
    user.send("GET", "/PLANTED/tcp");
    user.send("GET", "/PLANTED/tls");
    node.awaitNext(
        """
        {servers: {count: 3, secureCount: 1}, configuration: {insecure: false},
         verticles: {count: 2}}
        """);

    user.send("GET", "/PLANTED/undeploy");
    user.send("GET", "/PLANTED/no-tcp");
    user.send("GET", "/PLANTED/no-tls");
    node.awaitNext("{servers: {count: 1, secureCount: 0}, verticles: {count: 1}}");

    user.send("GET", "/PLANTED/second");
    node.awaitNext(
        """
        {configuration: {instanceCount: 2, eventLoopCount: 3, workerPoolSize: 10},
         servers: {count: 2}}
        """);
    user.send("GET", "/PLANTED/no-second");
    node.awaitNext("{configuration: {instanceCount: 1, workerPoolSize: 7}, servers: {count: 1}}");
  }

  @Test
  void release_3_reports_as_itself_and_not_as_netty() throws Exception {
    try (var node =
        RunningServer.start(EmbeddedProgram.old("vertx", Run.of("3.9.16"), directory))) {
      node.awaitNext(
          """
          {version: '3.9.16', configuration: {insecure: true, clustered: false, instanceCount: 1},
           servers: {count: 1, secureCount: 0}, components: {netty: '<any>'}}
          """);
      node.server().user(0).send("GET", "/");
      node.awaitNext("{configuration: {insecure: false}, servers: {count: 2, secureCount: 1}}");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void a_shaded_netty_that_has_lost_its_version_is_still_a_component() throws Exception {
    var version = TestedVersions.newest("vertx");
    var folder = Files.createDirectory(directory.resolve("shaded"));
    var jar = ShadedJar.of(ServerFiles.of("vertx", version), folder.resolve("shop.jar"));
    try (var files = FileSystems.newFileSystem(jar)) {
      Files.delete(files.getPath("META-INF/io.netty.versions.properties"));
      Files.delete(files.getPath("META-INF/maven/io.netty/netty-transport/pom.properties"));
    }
    var program = new EmbeddedProgram("vertx", Run.of(version), directory, folder, false);
    try (var node = RunningServer.start(program)) {
      node.awaitNext("{version: '%s', components: {netty: '0.0.0'}}".formatted(version));
    }
  }

  /** Hazelcast would report itself as a framework if it were not a part of Vert.x here. */
  @ParameterizedTest
  @CsvSource({"vertx-hazelcast, hazelcast, true", "vertx-infinispan, infinispanEmbedded, false"})
  void clustered_it_names_what_makes_it_a_cluster(String manager, String component, boolean epoll)
      throws Exception {
    var version = "5.0.7";
    var artifacts = new ArrayList<>(List.of("io.vertx:" + manager + ":" + version));
    if (epoll) {
      artifacts.addAll(List.of(EPOLL + "linux-x86_64", EPOLL + "linux-aarch_64"));
    }
    var libraries = Artifacts.folder(manager + "-" + version, artifacts.toArray(String[]::new));
    var program = new EmbeddedProgram("vertx", Run.of(version), directory, libraries, true);
    try (var node = RunningServer.start(program.with("clustered"))) {
      node.awaitNext(
          """
          {version: '%s', components: {%s: '<any>'},
           configuration: {clustered: true, highAvailability: true, nativeTransport: %s}}
          """
              .formatted(version, component, epoll));
      AgentPromises.assertEndsCleanly(node.process());
    }
  }
}
