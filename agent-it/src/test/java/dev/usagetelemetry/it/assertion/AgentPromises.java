package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/** Checks rules that hold for every server with the agent. */
public final class AgentPromises {

  private AgentPromises() {}

  /**
   * Checks what the agent promises: the disclosure and every message once in the server's log and
   * once on the console; every message in the ledger; no field left out; no planted name in any of
   * this or in the answers of its commands; and every message valid by the product's schema.
   */
  public static void assertPromisesKept(RealServer server, JavaProcess process, Receiver receiver)
      throws IOException {
    var sent = receiver.bodies();
    assertThat(sent).isNotEmpty();
    for (var body : sent) {
      var uptime = "\"uptime\": \"" + Receiver.parse(body).at("/uptime").asString() + "\"";
      // Some servers write their log asynchronously.
      Wait.until("a message in the log", () -> server.log(process).contains(uptime));
      Wait.until("a message on the console", () -> process.console().contains(uptime));
      assertThat(server.log(process)).as("the log").containsOnlyOnce(uptime);
      assertThat(process.console()).as("the console").containsOnlyOnce(uptime);
    }
    assertThat(OurLines.disclosures(server.log(process))).as("disclosures in the log").isEqualTo(1);
    assertThat(OurLines.disclosures(process.console())).as("on the console").isEqualTo(1);
    assertNothingLeftOutOrLeaked(server, process, receiver);
    var schema = PrintedSchema.of(server.id());
    schema.assertValid(sent);
    assertLedgerIsComplete(process, sent.size());
    assertNothingPlantedShown(server, process.pidOfJvm(), schema);
    ProfileResolves.assertResolves(server, process);
  }

  /** Checks that the agent had no complaint, and that it sent and logged no planted name. */
  public static void assertNothingLeftOutOrLeaked(
      RealServer server, JavaProcess process, Receiver receiver) throws IOException {
    var output = server.log(process) + process.console();
    assertThat(OurLines.complaints(output)).isEmpty();
    Planted.assertNotInMessages(receiver.bodies());
    Planted.assertNotIn(String.join("\n", OurLines.in(output)));
  }

  /** Checks that every message is in the ledger, unchanged, and that nothing planted is. */
  private static void assertLedgerIsComplete(JavaProcess process, int sent) throws IOException {
    var ledger = process.ledger();
    if (!Files.exists(ledger)) {
      return; // not started by a RealServer
    }
    var content = Files.readString(ledger);
    Planted.assertNotIn(content);
    assertThat(content.lines().filter(line -> line.contains("\"message\":{")).count())
        .as("messages in the ledger")
        .isGreaterThanOrEqualTo(sent);
    AgentTool.in(Built.target().resolve("asked")).succeed("ledger verify %s", ledger);
  }

  /** Checks what {@code preview} and {@code explain} print about the server. */
  private static void assertNothingPlantedShown(RealServer server, String pid, PrintedSchema schema)
      throws IOException {
    var tool = AgentTool.in(Built.target().resolve("asked"));
    var preview = tool.run("preview", pid);
    assertThat(preview.exit()).as(preview.err()).isZero();
    Planted.assertNotInMessages(List.of(preview.out()));
    schema.assertValid(List.of(preview.out()));
    var explained = tool.run("explain", pid);
    assertThat(explained.out()).contains("Profile    " + server.id() + " (");
    Planted.assertNotIn(preview.err() + explained.out() + explained.err());
  }

  /** SIGTERM ends it, as without an agent. */
  public static void assertEndsCleanly(JavaProcess process) {
    assertThat(process.terminate()).isLessThan(Duration.ofSeconds(30));
    assertThat(OurLines.disclosures(process.console())).as("on the console").isEqualTo(1);
  }
}
