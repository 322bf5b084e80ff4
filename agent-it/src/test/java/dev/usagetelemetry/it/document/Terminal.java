package dev.usagetelemetry.it.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.ScratchRepository;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the commands of a document as written, in a folder with the two jars under their documented
 * names. A server runs until the next of its kind starts, or to the end.
 */
public final class Terminal implements AutoCloseable {

  /** The part of a command that starts the agent's receiver. */
  public static final String RECEIVER = "agent.jar receive";

  /** The part of a command that starts H2 with the agent. */
  public static final String H2 = "agent.jar \"-Dh2.";

  private static final String END_OF_A_MESSAGE = "\n}\n";

  /** The console text that shows that a server is up, by a part of its command. */
  private static final Map<String, String> SERVERS =
      Map.of(
          "collector.jar run ",
          "Listening on ",
          RECEIVER,
          "Receiving at ",
          H2,
          END_OF_A_MESSAGE,
          "-javaagent:telemetry.jar",
          END_OF_A_MESSAGE,
          "/event-store.jar",
          END_OF_A_MESSAGE,
          "-jar my-server.jar",
          END_OF_A_MESSAGE);

  private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(15);

  private final Path folder;
  private final Optional<Network> network;
  private final Map<String, JavaProcess> serving = new HashMap<>();
  private Path mavenRepository = Path.of(System.getProperty("it.maven.repository"));

  /**
   * Opens a terminal.
   *
   * @param network where the documented ports are free; without it, they must be free on this
   *     machine
   */
  public Terminal(Path folder, Optional<Network> network) throws IOException {
    this.folder = folder;
    this.network = network;
    Files.copy(Built.agent(), folder.resolve("usage-telemetry-agent.jar"));
    Files.createSymbolicLink(folder.resolve("usage-telemetry-collector.jar"), Built.collector());
  }

  /** Runs a build in another folder. */
  public void buildIn(Path checkout, String commands) throws IOException {
    shell(checkout, commands).waitingUpTo(BUILD_TIMEOUT).succeed();
  }

  /**
   * Gives Maven a local repository in which to install, and adds the plug-in's jar to the folder.
   */
  public Terminal withOwnMavenRepository() throws IOException {
    Files.copy(Built.mavenPlugin(), folder.resolve("usage-telemetry-maven-plugin.jar"));
    mavenRepository = ScratchRepository.in(folder.resolve(".repository"));
    return this;
  }

  /** Runs commands that must fail; returns their output. */
  public String fail(String commands) throws IOException {
    var result = shell(commands).run();
    assertThat(result.exit()).as(commands + result.out() + result.err()).isNotZero();
    return result.out() + result.err();
  }

  /** Runs commands until they succeed or serve; returns their output. */
  public String run(String commands) throws IOException {
    for (var kind : SERVERS.keySet()) {
      if (commands.contains(kind)) {
        return serve(kind, commands);
      }
    }
    var result = shell(commands).run();
    assertThat(result.exit()).as(commands + result.out() + result.err()).isZero();
    return result.out() + result.err();
  }

  /** What a server has printed so far, by the part of its command that tells its kind. */
  public String printedBy(String kind) {
    return serving.get(kind).console();
  }

  /** The process id of a server's JVM, by the part of its command that tells its kind. */
  public String processIdOf(String kind) {
    return serving.get(kind).pidOfJvm();
  }

  /** Stops a server, by the part of its command that tells its kind. */
  public void stop(String kind) {
    serving.remove(kind).close();
  }

  private String serve(String kind, String commands) throws IOException {
    var before = serving.remove(kind);
    if (before != null) {
      before.kill();
    }
    var server = shell(commands).start();
    serving.put(kind, server);
    server.awaitOnConsole(SERVERS.getOrDefault(kind, ""));
    return server.console();
  }

  private JavaCommand shell(String commands) {
    return shell(folder, commands);
  }

  private JavaCommand shell(Path directory, String commands) {
    var jdk = commands.contains("collector.jar") ? Built.buildsJdk() : Built.jdk();
    var path =
        System.getProperty("it.maven.home") + "/bin:" + jdk + "/bin:" + System.getenv("PATH");
    var shell =
        new JavaCommand(directory)
            .program(Path.of("/bin/bash"), "-e", "-c", commands)
            .variable("PATH", path)
            .variable("JAVA_HOME", jdk.toString())
            .withQuickJvms();
    var usersOptions = System.getenv().getOrDefault("MAVEN_OPTS", "");
    // To download, Maven needs the real network, and the certificates that the build's JDK trusts.
    return commands.startsWith("mvn ")
        ? shell
            .downloading()
            .variable("JAVA_HOME", Built.buildsJdk().toString())
            .variable("MAVEN_OPTS", usersOptions + " -Dmaven.repo.local=" + mavenRepository)
        : network.map(own -> own.join(shell)).orElse(shell);
  }

  @Override
  public void close() throws IOException {
    serving.values().forEach(JavaProcess::close);
    network.ifPresent(Network::close);
    if (mavenRepository.startsWith(folder)) {
      ScratchRepository.unlink(mavenRepository);
    }
  }
}
