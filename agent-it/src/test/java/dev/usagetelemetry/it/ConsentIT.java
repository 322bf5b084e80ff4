package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tools.attach.VirtualMachine;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The agent obeys each opt-out on a real server, whatever its source. */
@Tag("full")
class ConsentIT {

  @TempDir Path directory;

  @Test
  void obeys_an_opt_out_property_set_during_startup() throws Exception {
    assertSendsNothing(server -> server.command(""), "usage.telemetry.optout=true");
  }

  @Test
  void treats_an_undecodable_environment_as_an_opt_out() throws Exception {
    var server = new EmbeddedServer(directory);
    var ledger = directory.resolve("ledger.json");
    try (var receiver = new Receiver();
        // Settings come as arguments, since the agent cannot read any variable.
        var process =
            server.start(
                server
                    .command(EmbeddedServer.reportingTo(receiver) + ",ledger=" + ledger)
                    .option("-Dfile.encoding=UTF-16", "-Dsun.jnu.encoding=UTF-16")
                    // Keeps the console readable: JDK 17 uses the first property, newer ones the
                    // second.
                    .option("-Dsun.stdout.encoding=UTF-8", "-Dstdout.encoding=UTF-8")
                    .variable("TOMCAT_TELEMETRY_OPTOUT", "true"))) {
      awaitTwoOptedOutCycles(ledger);
      assertThat(receiver.bodies()).isEmpty();
      assertThat(process.isAlive()).isTrue();
    }
  }

  @Test
  void opting_out_of_one_part_opts_out_of_the_whole_product() throws Exception {
    var profile =
        Files.writeString(
            directory.resolve("shop.json"),
            """
            {
              "id": "shop", "product": "Shop", "parts": ["tomcat"],
              "capture": {
                "server": {
                  "on": "exit of org.apache.catalina.startup.Tomcat.start()", "means": "started"
                }
              },
              "message": { "shop": { "one": { "number": "1", "about": "One" } } }
            }
            """);
    assertSendsNothing(server ->
        server.command("profiles=" + profile).variable("TOMCAT_TELEMETRY_OPTOUT", "true"));
  }

  @Test
  void opting_out_of_a_component_omits_only_that_component() throws Exception {
    var pool =
        Files.writeString(
            directory.resolve("pool.json"),
            """
            {
              "id": "pool", "product": "Pool", "rank": "component",
              "capture": {
                "pools": {
                  "on": "construction of com.example.eventstore.Projection(..)",
                  "keep": "all", "means": "started"
                }
              },
              "message": {
                "version": { "version": "manifest('Implementation-Version')" },
                "pools": { "count": { "count": "pools" } }
              }
            }
            """);
    var settings = "profiles=%s:%s,%s".formatted(EventStore.profile(), pool, "first-report=PT1S");
    var store = new EventStore(directory);
    try (var receiver = new Receiver();
        var process = store.start(store.command(settings + ",endpoint=" + receiver.url()))) {
      var message = receiver.awaitAny();
      assertThat(message.at("/pools/count").asInt()).isEqualTo(5);
      assertThat(message.at("/components/pool").asString()).isEqualTo("23.10.0.0");
      assertThat(process.isAlive()).isTrue();
    }
    try (var receiver = new Receiver();
        var process =
            store.start(
                store
                    .command(settings + ",endpoint=" + receiver.url())
                    .variable("POOL_TELEMETRY_OPTOUT", "true"))) {
      var message = receiver.awaitAny();
      assertThat(message.at("/projections/totalCount").asInt()).isEqualTo(5);
      assertThat(message.has("pools") || message.has("components")).isFalse();
      assertThat(process.isAlive()).isTrue();
    }
  }

  @Test
  void obeys_an_opt_out_given_to_a_second_copy() throws Exception {
    assertSendsNothing(
        server -> server.command("").option("-javaagent:" + Built.agent() + "=optout=true"));
  }

  @Test
  void asks_first_if_the_jar_of_a_second_copy_does_whatever_its_arguments() throws Exception {
    var asking = directory.resolve("asking.jar");
    AgentTool.in(directory).succeed("brand %s --set consent=opt-in", asking);
    var server = new EmbeddedServer(directory);
    try (var receiver = new Receiver();
        var process =
            server.start(
                server
                    .command(receiver)
                    .option("-javaagent:" + asking + "=" + EmbeddedServer.reportingTo(receiver)))) {
      process.awaitOnConsole("not sent, since you have not opted in");
      assertThat(receiver.bodies()).isEmpty();
    }
  }

  /** The mistyped argument may have been an opt-out. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void invalid_arguments_to_one_copy_turn_off_every_copy(boolean mistypedFirst) throws Exception {
    var server = new EmbeddedServer(directory);
    try (var receiver = new Receiver()) {
      var good = EmbeddedServer.reportingTo(receiver);
      var mistyped = "optuot=true";
      var command =
          server
              .command(mistypedFirst ? mistyped : good)
              .option("-javaagent:" + Built.agent() + "=" + (mistypedFirst ? good : mistyped));
      try (var process = server.start(command)) {
        process.awaitOnConsole("this second copy stays off");
        assertThat(process.err())
            .contains("setting optuot in the agent's arguments is not known")
            .doesNotContain("---------");
        assertThat(receiver.bodies()).isEmpty();
      }
    }
  }

  @Test
  void a_copy_that_a_program_loads_is_not_blamed_on_an_option() throws Exception {
    var server = new EmbeddedServer(directory);
    try (var process = server.start(server.command(""))) {
      var jvm = VirtualMachine.attach(process.pidOfJvm());
      try {
        jvm.loadAgent(Built.agent().toString());
      } finally {
        jvm.detach();
      }
      process.awaitOnConsole("this second copy stays off. A program has loaded it at run time");
      assertThat(process.err()).doesNotContain("Remove one");
    }
  }

  /** Only the first copy knows the server. */
  @ParameterizedTest
  @CsvSource({
    "optout=true, X=1",
    "optuot=true, X=1",
    "opt-out-variable=MY_OUT, MY_OUT=1",
    "profiles=OTHER, OTHER_THING_TELEMETRY_OPTOUT=1"
  })
  void obeys_the_opt_out_of_a_copy_that_does_not_know_the_server(String told, String variable)
      throws Exception {
    var other =
        Files.writeString(
            directory.resolve("other.json"),
            """
            {
              "id": "other-thing", "product": "Other Thing",
              "capture": { "x": { "on": "exit of com.example.Never.was()", "means": "started" } },
              "message": { "x": { "one": { "number": "1" } } }
            }
            """);
    var store = new EventStore(directory);
    try (var receiver = new Receiver();
        var process =
            store.start(
                store
                    .command(receiver)
                    .variable(variable.split("=", 2)[0], variable.split("=", 2)[1])
                    .option(
                        "-javaagent:"
                            + Built.agent()
                            + "="
                            + told.replace("OTHER", other.toString())))) {
      Wait.until(() -> (store.log() + process.err()).contains("Usage telemetry, not sent"));
      assertThat(receiver.bodies()).isEmpty();
    }
  }

  @Test
  void does_not_mistake_a_tool_with_a_jmx_port_for_a_server() throws Exception {
    var store = new EventStore(directory);
    var port = Ports.free(1).get(0);
    try (var process =
        store.start(
            new JavaCommand(directory)
                .agent("")
                .variable("USAGE_TELEMETRY_PRODUCT", "My Server")
                .option("-Dcom.sun.management.jmxremote.port=" + port)
                .option("-Dcom.sun.management.jmxremote.authenticate=false")
                .option("-Dcom.sun.management.jmxremote.ssl=false")
                .option("-Dcom.sun.management.jmxremote.host=127.0.0.1"))) {
      var explained = AgentTool.in(directory).run("explain", process.pidOfJvm(), "--json");
      assertThat(explained.out()).contains("\"state\"").doesNotContain("waiting", "started");
    }
  }

  /** Checks that the ledger shows two cycles and that nothing was sent. */
  private void assertSendsNothing(
      Function<EmbeddedServer, JavaCommand> how, String... setWhileItStarts) throws Exception {
    var server = new EmbeddedServer(directory);
    try (var receiver = new Receiver()) {
      var command =
          how.apply(server)
              .variable("USAGE_TELEMETRY_ENDPOINT", receiver.url())
              .variable("USAGE_TELEMETRY_FIRST_REPORT", "PT1S")
              .variable("USAGE_TELEMETRY_INTERVAL", "PT1S");
      try (var process = server.start(command, setWhileItStarts)) {
        awaitTwoOptedOutCycles(process.ledger());
        assertThat(receiver.bodies()).isEmpty();
        assertThat(process.err()).contains("\nTelemetry\n---------\n", "nothing is sent");
      }
    }
  }

  private static void awaitTwoOptedOutCycles(Path ledger) {
    Wait.until(() -> Files.readString(ledger).split("opted out", -1).length > 2);
  }
}
