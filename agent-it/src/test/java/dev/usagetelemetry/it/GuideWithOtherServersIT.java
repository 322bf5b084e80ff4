package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.document.Terminal;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.Network;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * The walk-through in docs/vendors.md leads other servers to a page too, with nothing changed but
 * names, and with the profile that {@code init} has guessed.
 */
@Tag("full")
class GuideWithOtherServersIT {

  private static final String CORRECT_THE_ID =
      "sed -i -E '0,/\"id\": \"[^\"]*\"/s//\"id\": \"hsqldb\"/' hsqldb.json";

  private static final String SEND =
      "curl --fail -H 'Content-Type: application/json' --data @message.json"
          + " http://127.0.0.1:8321/hsqldb";

  @TempDir Path directory;

  /**
   * What to write in place of HSQLDB's names.
   *
   * @param artifact with its type and classifier, if it has any
   * @param jar its name without the version
   * @param arguments of {@code java -jar}
   */
  private record Server(
      String name, String artifact, String jar, String mainClass, String arguments) {

    String in(String command) {
      return command
          .replaceAll(
              "java -cp hsqldb.jar .*",
              Matcher.quoteReplacement("java -jar " + jar + arguments + " > message.json"))
          .replace("org.hsqldb:hsqldb:2.7.4", artifact)
          .replace("org.hsqldb.server.Server", mainClass)
          .replace("hsqldb.jar", jar)
          .replace("hsqldb", name);
    }
  }

  /** Its executable jar begins with a shell script, and its main class only calls Spring Boot. */
  @Test
  void zipkin_gets_a_page() throws Exception {
    var figures =
        follow(
            new Server(
                "zipkin",
                "io.zipkin:zipkin-server:3.4.3:jar:exec",
                "zipkin-server-exec.jar",
                "zipkin.server.ZipkinServer",
                ""));
    assertThat(figures.at("/products/0/id").asString()).isEqualTo("zipkin");
    assertThat(figures.at("/products/0/charts").toString()).contains("namesMaxAge");
  }

  @Test
  void fuseki_gets_a_page() throws Exception {
    var figures =
        follow(
            new Server(
                "fuseki",
                "org.apache.jena:jena-fuseki-server:5.2.0",
                "jena-fuseki-server.jar",
                "org.apache.jena.fuseki.main.FusekiServer",
                " --mem --localhost /shop"));
    assertThat(figures.at("/products/0/id").asString()).isEqualTo("fuseki");
    assertThat(figures.at("/products/0/charts").toString()).contains("5.2.0");
  }

  /** The test posts the message of {@code preview}, so it need not start the server again. */
  private static boolean leadsToPage(FencedBlock block) {
    return block.isCommand()
        && !VendorsGuideIT.isTheBuild(block)
        && !block.text().contains(Terminal.RECEIVER)
        && !block.text().contains("PID")
        && !block.text().contains("-javaagent:");
  }

  /** Runs the commands of the guides, and returns the figures of the collector's page. */
  private JsonNode follow(Server server) throws Exception {
    var blocks = FencedBlock.in(VendorsGuideIT.GUIDE);
    blocks.addAll(FencedBlock.in(VendorsGuideIT.COLLECTORS_GUIDE));
    try (var terminal = new Terminal(directory, Network.createIsolated(directory))) {
      for (var block : blocks) {
        if (leadsToPage(block)) {
          var said = terminal.run(server.in(block.text()));
          if (block.text().contains(" check ")) {
            assertThat(said).contains("0 findings");
          } else if (block.text().contains(" init ")) {
            terminal.run(server.in(CORRECT_THE_ID));
          }
        }
      }
      terminal.run(server.in(SEND));
      terminal.run("curl --fail --silent http://127.0.0.1:8321/figures.json > figures.json");
    }
    return Receiver.parse(Files.readString(directory.resolve("figures.json")));
  }
}
