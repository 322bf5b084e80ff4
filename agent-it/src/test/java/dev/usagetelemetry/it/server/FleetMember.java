package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Jdk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A server of a mixed fleet, most of them old or without a profile of their own.
 *
 * @param java the feature release that it runs on
 * @param product the id that it has to report under
 * @param expected a part of its message
 */
record FleetMember(String name, int java, Launch launch, String product, String expected) {

  private static final String BOOT = "org.springframework.boot:spring-boot-starter";
  private static final String APPLICATION = "spring-boot/OldApplication.java";
  private static final String ALONE = "-*:*";
  private static final String NO_VERSION = "{}";

  /** Prepares its start. */
  interface Launch {
    JavaCommand in(Path directory, Path jdk) throws IOException;
  }

  JavaCommand command(Path directory) throws IOException {
    return launch.in(directory, Jdk.required(java));
  }

  /** Nineteen servers. Those that report only after a minute come first. */
  static List<FleetMember> all(String zooKeeper) {
    return List.of(
        new FleetMember(
            "jwebserver",
            25,
            (directory, jdk) ->
                new JavaCommand(directory).program(jdk.resolve("bin/jwebserver"), "-p", "0"),
            "jvm",
            NO_VERSION),
        new FleetMember(
            "WireMock",
            17,
            main(
                "wiremock.Run --port 0 --bind-address 127.0.0.1",
                "org.wiremock:wiremock-standalone:3.13.1"),
            "jvm",
            NO_VERSION),
        new FleetMember(
            "Derby",
            17,
            main(
                "org.apache.derby.drda.NetworkServerControl start -noSecurityManager",
                "org.apache.derby:derbynet:10.16.1.1"),
            "jvm",
            NO_VERSION),
        new FleetMember(
            "Ktor",
            21,
            main(
                "io.ktor.server.netty.EngineMain -host=127.0.0.1 -port=18001",
                "io.ktor:ktor-server-netty-jvm:3.1.3"),
            "netty",
            "{version: '4.1.119.Final', listeners: {count: 1}}"),
        kafka("3.9.1", 17, zooKeeper),
        kafka("2.8.2", 11, zooKeeper),
        springBoot("4.0.0", 25),
        springBoot("2.3.12.RELEASE", 8),
        springBoot("1.5.22.RELEASE", 8),
        new FleetMember(
            "Spring Boot's worker",
            21,
            program(APPLICATION, "", BOOT + ":3.5.7"),
            "spring-boot",
            "{version: '3.5.7', configuration: {web: 'None'}}"),
        new FleetMember(
            "Zipkin",
            21,
            (directory, jdk) ->
                new JavaCommand(directory)
                    .on(jdk)
                    .jar(
                        Artifacts.folder(
                                "fleet-zipkin", "io.zipkin:zipkin-server:3.5.1:exec", ALONE)
                            .resolve("zipkin-server-3.5.1-exec.jar")),
            "spring-boot",
            "{version: '3.4.5', configuration: {webServer: 'Other', insecure: true}}"),
        new FleetMember(
            "Tomcat",
            8,
            (directory, jdk) ->
                new Tomcat(new Run("8.5.100", 8, jdk), directory).withoutHttp2().command(),
            "tomcat",
            insecure("8.5.100.0")),
        new FleetMember(
            "Jetty",
            8,
            program(
                "fleet/JettyServer.java", "", "org.eclipse.jetty:jetty-server:9.4.30.v20200611"),
            "jetty",
            insecure("9.4.30.v20200611")),
        new FleetMember(
            "Javalin",
            17,
            program("fleet/JavalinServer.java", "", "io.javalin:javalin:6.7.0"),
            "jetty",
            insecure("11.0.25")),
        new FleetMember(
            "Fuseki",
            21,
            main(
                "org.apache.jena.fuseki.main.cmds.FusekiMainCmd --localhost --mem /data",
                "org.apache.jena:jena-fuseki-server:5.2.0",
                ALONE),
            "jetty",
            insecure("12.0.14")),
        new FleetMember(
            "Dropwizard",
            11,
            program(
                "dropwizard/old/OldDropwizardServer.java",
                "18002",
                "io.dropwizard:dropwizard-core:2.1.12"),
            "dropwizard",
            insecure("2.1.12")),
        new FleetMember(
            "Vert.x",
            8,
            program("vertx/old/OldVertxServer.java", "18004 unused", "io.vertx:vertx-core:3.9.16"),
            "vertx",
            insecure("3.9.16")),
        embedded("helidon", "4.2.3", 21),
        embedded("pekko-http", "1.2.0", 17));
  }

  static String insecure(String version) {
    return "{version: '%s', configuration: {insecure: true}}".formatted(version);
  }

  private static FleetMember kafka(String version, int java, String zooKeeper) {
    return new FleetMember(
        "Kafka " + version,
        java,
        (directory, jdk) ->
            Kafka.withZooKeeper(version, directory, 1, zooKeeper + "/" + version)
                .get(0)
                .on(jdk)
                .command(),
        "kafka",
        "{version: '%s', configuration: {insecure: true, zooKeeper: true}}".formatted(version));
  }

  private static FleetMember springBoot(String version, int java) {
    return new FleetMember(
        "Spring Boot " + version,
        java,
        program(APPLICATION, "--server.port=0", BOOT + "-web:" + version),
        "spring-boot",
        insecure(version));
  }

  private static FleetMember embedded(String id, String version, int java) {
    return new FleetMember(
        id,
        java,
        (directory, jdk) ->
            new EmbeddedProgram(id, new Run(version, java, jdk), directory).command(),
        id,
        insecure(version));
  }

  /** A main class with its arguments. */
  static Launch main(String line, String... artifacts) {
    return (directory, jdk) ->
        new JavaCommand(directory).on(jdk).option("-Xmx300m").mainLine(jars(artifacts), line);
  }

  private static Launch program(String source, String arguments, String... artifacts) {
    var main = "planted." + Path.of(source).getFileName().toString().replace(".java", "");
    return (directory, jdk) -> {
      var classes =
          ClientSources.compile(jdk, jars(artifacts), source, directory.resolve("classes"));
      return new JavaCommand(directory)
          .on(jdk)
          .option("-Xmx300m")
          .mainLine(
              classes + File.pathSeparator + jars(artifacts), (main + " " + arguments).strip());
    };
  }

  private static String jars(String... artifacts) throws IOException {
    return Artifacts.classPath("fleet-" + artifacts[0].replace(':', '-'), artifacts);
  }
}
