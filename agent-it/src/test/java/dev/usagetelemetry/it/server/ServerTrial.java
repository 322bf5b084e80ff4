package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.assertion.AgentPromises;
import dev.usagetelemetry.it.assertion.ExpectedMessage;
import dev.usagetelemetry.it.assertion.QuietLog;
import dev.usagetelemetry.it.assertion.SeenValues;
import dev.usagetelemetry.it.assertion.Silence;
import dev.usagetelemetry.it.cost.Footprint;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The tests that every server needs: its first message is as expected, its counts follow its users,
 * the agent keeps its promises, also with a quiet log, and the server's tools stay silent. A
 * subclass says how to start the server and how to use it, and adds tests of a cluster and of
 * flipped settings.
 */
@TestInstance(Lifecycle.PER_CLASS) // so that each server can list its own versions
@TestMethodOrder(OrderAnnotation.class)
abstract class ServerTrial<S extends RealServer> {

  private static final String PACKAGE = ServerTrial.class.getPackageName();

  @TempDir Path directory;

  private final String id;
  private final String role;
  private final int nodes;
  private final Setup<S> setup;

  /**
   * Tests a server.
   *
   * @param id of its profile
   * @param role of a single server, which names its expected message
   * @param nodes how many its tests run together
   * @param setup prepares a single server
   */
  ServerTrial(String id, String role, int nodes, Setup<S> setup) {
    this.id = id;
    this.role = role;
    this.nodes = nodes;
    this.setup = setup;
  }

  /** Prepares a server in a directory of its own. */
  interface Setup<S> {
    S of(Run run, Path directory) throws IOException;
  }

  /** The trial in the folder of a server. Its class has the name of its file. */
  static ServerTrial<?> of(String id) throws IOException {
    try (var files = Files.list(new ServerFolder(id).file("test"))) {
      return files
          .map(file -> file.getFileName().toString().replace(".java", ""))
          .map(name -> ReflectionSupport.tryToLoadClass(PACKAGE + "." + name))
          .flatMap(loaded -> loaded.toOptional().stream())
          .filter(ServerTrial.class::isAssignableFrom)
          .map(type -> (ServerTrial<?>) ReflectionSupport.newInstance(type))
          .findFirst()
          .orElseThrow(() -> new AssertionError("servers/" + id + "/test has no ServerTrial"));
    }
  }

  /** The folder with a version's jars, at any depth. Override it if no list can describe them. */
  Path files(String version) throws IOException {
    return ServerFiles.listed(id, version);
  }

  final String id() {
    return id;
  }

  /** A single server that is ready to start. */
  final S server(Run run, Path directory) throws IOException {
    return setup.of(run, directory);
  }

  /** Uses a running server, and checks that its messages follow. */
  abstract void use(RunningServer<S> node) throws Exception;

  /** Patterns of its log's format, which must still be there, also in the agent's records. */
  List<String> records() {
    return List.of();
  }

  /** The versions to test, each on a JDK. */
  List<Run> runs() throws IOException {
    return Run.allOf(id);
  }

  final Run newest() throws IOException {
    return Run.newest(id);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void it_reports_what_it_is_and_follows_its_users(Run run) throws Exception {
    assertFollowsItsUsers(server(run, directory));
  }

  /** Tests one server from its start to its end. */
  void assertFollowsItsUsers(S server) throws Exception {
    assertFollowsItsUsers(server, records());
  }

  /** The same for an old version, whose log may have another format. */
  final void assertFollowsItsUsersOn(Run run, Path directory) throws Exception {
    this.directory = directory;
    assertFollowsItsUsers(server(run, directory), List.of());
  }

  private void assertFollowsItsUsers(S server, List<String> records) throws Exception {
    try (var node = RunningServer.start(server)) {
      node.awaitRole(role);
      use(node);
      node.assertPromisesKept();
      for (var record : records) {
        assertThat(server.log(node.process())).containsPattern(record);
      }
      QuietLog.assertAllSentIsShown(server, node.process(), node.receiver());
      AgentPromises.assertEndsCleanly(node.process());
    }
  }

  /** The expected message is the one that this server sends if it starts with the agent. */
  @Test
  void an_attached_preview_shows_no_other_value_than_a_start_with_the_agent() throws Exception {
    var server = server(newest(), directory);
    // The receiver also opens the network of a server that needs one of its own.
    try (var receiver = server.receiver();
        var process = server.command().start()) {
      server.awaitUp(process);

      var preview =
          AgentTool.in(directory.resolve("tool")).run("preview", "--attach", process.pidOfJvm());

      assertAttachedPreview(server, preview.out(), preview.err());
      assertThat(receiver.bodies()).isEmpty();
    }
  }

  void assertAttachedPreview(RealServer server, String out, String err) throws IOException {
    assertThat(err).containsPattern("could not know \\d+ field.*preview -- COMMAND");
    ExpectedMessage.of(server, role).assertHasNoOtherValue(Receiver.parse(out));
  }

  /**
   * Starts a server with other settings than its stock ones, and checks its message.
   *
   * @param part as for {@link ExpectedMessage#part}
   */
  static void assertReports(RealServer server, String part) throws IOException {
    try (var node = RunningServer.start(server)) {
      node.receiver().awaitMatch(ExpectedMessage.part(part));
      node.assertNothingLeftOutOrLeaked();
    }
  }

  /** Starts the newest version with a system property that makes it show another one. */
  void assertReportsItsVersionDespite(String property) throws Exception {
    var server = server(newest(), directory);
    try (var receiver = server.receiver();
        var process =
            server
                .commandWithAgent(QuickSettings.reportingTo(receiver))
                .option("-D" + property)
                .start()) {
      server.awaitUp(process);
      receiver.awaitNext("{version: '%s'}".formatted(server.version()));
    }
  }

  @BeforeAll
  static void forgetTheValuesOfOtherServers() {
    SeenValues.forget();
  }

  /** Runs last, and needs all other tests of its class. */
  @Test
  @Order(Integer.MAX_VALUE)
  void every_flag_and_token_was_seen_or_is_listed_as_unseen() throws Exception {
    SeenValues.assertTheRestIsListed(id);
  }

  /** The command lines of its tools, and of starts that fail, are in {@code tools.txt}. */
  @Test
  void its_tools_say_and_return_the_same() throws Exception {
    // Bound, but without a listener: only so is it certain that nobody answers there.
    try (var closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      var lines =
          new ServerFolder(id)
              .lines("tools.txt").stream()
                  .map(line -> line.replace("${directory}", directory.toString()))
                  .map(line -> line.replace("${closed}", Integer.toString(closed.getLocalPort())))
                  .map(line -> line.replace("${taken}", Integer.toString(Ports.taken())));
      Silence.in(directory).assertSameResults(lines.toList(), server(newest(), directory)::tool);
    }
  }

  @Test
  @Tag("footprint")
  void what_the_agent_adds() throws Exception {
    Footprint.measure(
        server(newest(), directory.resolve("empty")),
        server(newest(), directory.resolve("ours")),
        nodes);
  }
}
