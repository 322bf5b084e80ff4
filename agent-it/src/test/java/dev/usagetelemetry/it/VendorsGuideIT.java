package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.PrintedSchema;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.document.Terminal;
import dev.usagetelemetry.it.document.Walkthrough;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows a vendor's way from an empty folder: docs/vendors.md, the collector's README, and the
 * section on Maven in docs/branding.md. All commands run as written and in order.
 */
@Tag("full")
@Tag("any-jdk")
class VendorsGuideIT {

  static final Path GUIDE = Built.documents().resolve("vendors.md");
  static final Path COLLECTORS_GUIDE = Built.collectorsManual().resolveSibling("README.md");

  private static final String SERVER = "-javaagent:telemetry.jar";

  private static final String CLIENT =
      """
      class Client {
        public static void main(String[] arguments) throws Exception {
          var url = "jdbc:hsqldb:hsql://127.0.0.1/" + arguments[0] + ";mem:" + arguments[0];
          java.sql.DriverManager.getConnection(url, "SA", "").createStatement().execute(arguments[1]);
        }
      }
      """;

  @TempDir Path directory;
  @TempDir Path checkout;

  /** Whether a block builds this project, which .ci/run tests with the same command. */
  static boolean isTheBuild(FencedBlock block) {
    return block.text().startsWith("mvn -q -pl collector -am package");
  }

  @Test
  void the_guides_lead_to_a_jar_that_reports_and_to_its_page() throws Exception {
    try (var terminal = new Terminal(directory, Network.createIsolated(directory))) {
      var walkthrough = new Walkthrough(commands -> run(terminal, commands));
      for (var block : FencedBlock.in(GUIDE)) {
        walkthrough.follow(block);
        if (block.language().equals("jsonc")) {
          var draft = directory.resolve("hsqldb.json");
          var skeleton = block.text().lines().takeWhile(line -> !line.contains("pseudonymKey"));
          var version = block.text().lines().filter(line -> line.contains("\"version\""));
          assertThat(Files.readAllLines(draft))
              .containsSubsequence(Stream.concat(skeleton, version).toList());
          Files.writeString(draft, block.text());
        }
      }
      Wait.until(() -> terminal.printedBy(Terminal.RECEIVER).contains("\n}\n"));
      var received = terminal.printedBy(Terminal.RECEIVER);
      var message = received.substring(received.indexOf('{'), received.lastIndexOf('}') + 1);
      new PrintedSchema(Files.readString(directory.resolve("documents/schema/hsqldb.json")))
          .assertValid(List.of(message));
      assertThat(Receiver.parse(message).at("/databases/count").asInt()).isEqualTo(1);
      assertThat(directory.resolve("data/hsqldb-telemetry-key.txt")).isNotEmptyFile();
      terminal.stop(Terminal.RECEIVER);

      for (var block : FencedBlock.in(COLLECTORS_GUIDE)) {
        if (!isTheBuild(block)) {
          walkthrough.follow(block);
        }
      }
      Wait.until(
          () -> terminal.run("curl -fs http://127.0.0.1:8321/figures.json").contains("2.7.4"));
      assertThat(terminal.run("curl -fs http://127.0.0.1:8321/")).contains("HSQLDB");
      assertThat(walkthrough.commandsRun()).isEqualTo(12);
      assertThat(walkthrough.outputsCompared()).isEqualTo(7);
    }
    assertThatItSaysWhatIsCollected(directory.resolve("documents/what-we-collect.html"));
  }

  @Test
  void the_two_counts_of_databases_are_those_in_the_guides_table() throws Exception {
    var obvious = "\"databases\": { \"obvious\": { \"count\": \"server.aliasSet\" },";
    var profile = blockWith("\"capture\"").replace("\"databases\": {", obvious);
    Files.writeString(directory.resolve("hsqldb.json"), profile);
    Files.writeString(directory.resolve("Client.java"), CLIENT);
    var client = "java -cp hsqldb.jar Client.java ";
    try (var terminal = new Terminal(directory, Network.createIsolated(directory))) {
      for (var command : List.of("dependency:copy", " brand ", Terminal.RECEIVER, SERVER)) {
        terminal.run(blockWith(command));
      }
      terminal.run(client + "a COMMIT\n" + client + "b COMMIT");
      assertThat(GUIDE).content().contains("| add two | 3 " + counts(terminal));
      terminal.run(client + "a SHUTDOWN");
      assertThat(GUIDE).content().contains("| remove one | 2 " + counts(terminal));
      terminal.run(blockWith(SERVER));
      assertThat(GUIDE).content().contains("| restart | 1 " + counts(terminal));
    }
  }

  private static String counts(Terminal terminal) throws IOException {
    var message = Receiver.parse(run(terminal, blockWith("PID").strip() + " 2>/dev/null"));
    return "| %s | %s |"
        .formatted(message.at("/databases/obvious"), message.at("/databases/count"));
  }

  private static String run(Terminal terminal, String commands) throws IOException {
    return terminal.run(
        commands.contains("PID")
            ? commands.replace("PID", terminal.processIdOf(SERVER))
            : commands);
  }

  private static String blockWith(String part) throws IOException {
    return FencedBlock.in(GUIDE).stream()
        .map(FencedBlock::text)
        .filter(text -> text.contains(part))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void the_maven_plugin_writes_the_jar_and_the_documents_for_the_same_profile() throws Exception {
    try (var terminal = new Terminal(directory, Optional.empty()).withOwnMavenRepository()) {
      Files.writeString(directory.resolve("hsqldb.json"), blockWith("\"capture\""));
      for (var block : FencedBlock.in(Built.documents().resolve("branding.md"))) {
        if (block.heading().equals("Maven")) {
          followMavenStep(terminal, block);
        }
      }
    }

    var output = directory.resolve("target/usage-telemetry");
    assertThat(output.resolve("telemetry.jar")).isNotEmptyFile();
    assertThat(output.resolve("schema/hsqldb.json")).isNotEmptyFile();
    assertThatItSaysWhatIsCollected(output.resolve("what-we-collect.html"));
  }

  private void followMavenStep(Terminal terminal, FencedBlock block) throws IOException {
    if (block.text().contains(" -am install ")) {
      terminal.buildIn(copyOfTheCheckout(), block.text());
    } else if (block.isCommand()) {
      terminal.run(block.text());
    } else {
      Files.writeString(directory.resolve("pom.xml"), block.text());
    }
  }

  /** The jars under test must not be built again while other tests use them. */
  private Path copyOfTheCheckout() throws IOException {
    var copy =
        "git -C \"$0\" ls-files -zco --exclude-standard | tar -cC \"$0\" --null -T - | tar -x";
    var root = Built.documents().getParent().toString();
    new JavaCommand(checkout).program(Path.of("/bin/bash"), "-c", copy, root).succeed();
    return checkout;
  }

  private static void assertThatItSaysWhatIsCollected(Path page) {
    assertThat(page)
        .content()
        .contains("Usage data of HSQLDB", "databases.<wbr>count", "HSQLDB_TELEMETRY_OPTOUT");
  }
}
