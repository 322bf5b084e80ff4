package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.OptInTrial;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.AgentTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opt-in consent in a server; {@code SpringBootIT} tests the same in an application. */
@Tag("full")
class OptInIT {

  @TempDir Path directory;

  @Test
  void sends_only_with_an_opt_in_and_without_an_opt_out() throws Exception {
    var tomcat = new Tomcat(Run.newest("tomcat"), directory);
    OptInTrial.assertConsentIsObeyed("TOMCAT", directory, () -> tomcat.bootstrap("start"));
  }

  @Test
  void a_yes_to_the_last_release_covers_its_tokens_and_tells_the_new_name() throws Exception {
    var first = release("first", "opt-in", "{ 'a': 'Disk' }");
    var second =
        release("second", "opt-in", "{ 'a': 'Disk', 'b': 'Cloud' }", "--since", first.toString());
    var store = new EventStore(directory);
    try (var receiver = new Receiver();
        var process =
            store.start(
                store
                    .command("")
                    .agent(second, "first-report=PT0.1S,endpoint=" + receiver.url())
                    .variable("DEPOT_TELEMETRY_OPTIN", fieldsOf(first)))) {
      var message = receiver.awaitAny();
      assertThat(message.path("primary").asString()).isEqualTo("Disk");
      assertThat(message.toString()).doesNotContain("Cloud", "backup");

      var renewal = "set the environment variable DEPOT_TELEMETRY_OPTIN to " + fieldsOf(second);
      assertThat(store.log()).contains("\"backup\": \"Cloud\"", renewal);
      assertThat(new AgentTool(directory, second).succeed("status %s", process.pid()))
          .containsIgnoringWhitespaces(renewal);
    }
  }

  @ParameterizedTest
  @CsvSource({"opt-in, '{\"Disk\":1}'", "opt-out, ''"})
  void a_list_leaves_without_its_new_tokens_only_if_the_schema_says_that_the_jar_asks_first(
      String consent, String sent) throws Exception {
    var first = release("first", consent, "{ 'a': 'Disk' }");
    var second =
        release("second", consent, "{ 'a': 'Disk', 'b': 'Cloud' }", "--since", first.toString());
    var schema = new AgentTool(directory, second).succeed("dictionary depot --format json-schema");
    var store = new EventStore(directory);
    try (var receiver = new Receiver();
        var process =
            store.start(
                store
                    .command("")
                    .agent(second, "consent=opt-in,first-report=PT0.1S,endpoint=" + receiver.url())
                    .variable("DEPOT_TELEMETRY_OPTIN", fieldsOf(first)))) {
      assertThat(receiver.awaitAny().path("stores").toString())
          .as(process.console())
          .isEqualTo(sent);
      assertThat(Receiver.parse(schema).at("/$defs/consent/const").asString()).isEqualTo(consent);
    }
  }

  private Path release(String name, String consent, String tokens, String... options)
      throws IOException {
    var profile =
        """
        { "id": "depot", "product": "Depot", "log": "jul",
          "capture": { "node": { "on": "exit of com.example.eventstore.Node.onStart()", "means": "started" } },
          "message": { "primary": { "token": "'a'", "of": %1$s }, "backup": { "token": "'b'", "of": %1$s },
            "stores": { "tally": "union('a', 'b')", "of": %1$s } } }
        """;
    Files.writeString(
        directory.resolve("depot.json"), profile.formatted(tokens.replace('\'', '"')));
    AgentTool.in(directory)
        .command("brand", name + ".jar", "--profile", "depot.json", "--set", "consent=" + consent)
        .argument(options)
        .succeed();
    return directory.resolve(name + ".jar");
  }

  private String fieldsOf(Path jar) throws IOException {
    return new AgentTool(directory, jar)
        .succeed("dictionary depot --format fields")
        .split("\t", 2)[0];
  }
}
