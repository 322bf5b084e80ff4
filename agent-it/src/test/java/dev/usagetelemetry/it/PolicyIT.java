package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An organization's policy, in a real server. */
@Tag("full")
class PolicyIT {

  private static final String LABEL = "planted-checkout";
  private static final String LABELING =
      "mode=redirect\nservice-from=OTEL_SERVICE_NAME\nheaders=Authorization=Bearer%20s3cret\nendpoint=";

  @TempDir Path directory;

  @Test
  void sends_redirected_messages_only_to_the_organization() throws Exception {
    try (var theirs = new Receiver();
        var own = new Receiver();
        var process = start("mode=redirect\nendpoint=" + own.url(), theirs)) {
      own.awaitAny();
      assertThat(theirs.bodies()).isEmpty();
      assertThat(process.console())
          .contains("Your organization collects usage data about ")
          .contains("It is sent to your organization's own collector only.");
    }
  }

  @Test
  void a_label_is_shown_and_recorded_and_reaches_the_organization_but_not_the_vendor()
      throws Exception {
    try (var theirs = new Receiver();
        var own = new Receiver();
        var process = start(LABELING + own.url(), theirs)) {
      own.awaitAny();

      assertThat(own.headerFields())
          .contains("usage-telemetry-service: " + LABEL, "authorization: Bearer s3cret");
      assertThat(theirs.headerFields()).isEmpty();
      assertThat(own.bodies().toString()).contains("uptime").doesNotContain(LABEL, "s3cret");
      assertThat(Files.readString(directory.resolve("ledger")))
          .contains("\"service\":\"" + LABEL + "\"")
          .doesNotContain("s3cret");
      assertThat(AgentTool.in(directory).succeed("ledger view ledger"))
          .contains("with the service label " + LABEL);
      assertThat(process.console() + new EventStore(directory).log())
          .contains("The data is labeled with the service name \"" + LABEL + "\".")
          .contains(
              "as the service \""
                  + LABEL
                  + "\", with the header fields Authorization, Usage-Telemetry-Service:")
          .doesNotContain("no names", "s3cret");
      assertThat(AgentTool.in(directory).run("status", Long.toString(process.pid())).out())
          .containsPattern("Service.*" + LABEL);
    }
  }

  @Test
  void a_ledger_is_sent_with_the_token_but_not_under_the_label_of_the_sending_machine()
      throws Exception {
    var ledger = directory.resolve("ledger");
    try (var own = new Receiver()) {
      try (var process =
          new EmbeddedServer(directory)
              .start(
                  new JavaCommand(directory)
                      .variable(
                          "JAVA_TOOL_OPTIONS",
                          "-javaagent:"
                              + Built.agent()
                              + "=first-report=PT0.1S,ledger="
                              + ledger))) {
        process.awaitOnConsole("not sent, since no endpoint is set");
        Wait.until(() ->
            Files.exists(ledger) && Files.readString(ledger).contains("not sent: no endpoint"));
      }
      var policy = Files.writeString(directory.resolve("policy.properties"), LABELING + own.url());

      new JavaCommand(directory)
          .variable("USAGE_TELEMETRY_POLICY", policy.toString())
          .variable("OTEL_SERVICE_NAME", LABEL)
          .jar(Built.agent(), "ledger", "send", ledger.toString(), "--endpoint", own.url())
          .succeed();

      assertThat(own.headerFields())
          .contains("authorization: Bearer s3cret")
          .noneMatch(field -> field.contains(LABEL));
    }
  }

  @Test
  void a_ledger_without_an_endpoint_records_only_the_sections_of_the_policy() throws Exception {
    var ledger = directory.resolve("ledger");
    var policy = Files.writeString(directory.resolve("policy"), "mode=allow\nsections=uptime");
    var store = new EventStore(directory);
    var command = store.command(EventStore.settings(",ledger=" + ledger));
    try (var process = store.start(command.variable("USAGE_TELEMETRY_POLICY", policy.toString()))) {
      process.awaitOnConsole("not sent, since no endpoint is set");
      Wait.until(() -> Files.exists(ledger) && Files.readString(ledger).endsWith("\n"));
    }

    assertThat(Receiver.parse(Files.readAllLines(ledger).get(0)).path("message").propertyNames())
        .containsExactly("uptime");
  }

  @Test
  void a_ledger_is_not_sent_to_an_endpoint_that_the_policy_of_its_server_lacks() throws Exception {
    var ledger = directory.resolve("ledger");
    try (var other = new Receiver();
        var process = start("mode=redirect\nendpoint=" + other.url() + "own", other)) {
      Wait.until(() -> Files.exists(ledger) && Files.readString(ledger).contains("\n"));
      var entry = Files.readAllLines(ledger).get(0);
      Files.writeString(directory.resolve("copy"), entry + "\n");

      assertThat(entry)
          .as(process.console())
          .contains("\"allowedEndpoints\":[\"" + other.url() + "own\"]");
      assertThat(
              AgentTool.in(directory)
                  .run("ledger", "send", "copy", "--endpoint", other.url())
                  .out())
          .contains("0 sent, 1 could not be sent");
    }
  }

  @Test
  void the_policy_of_the_machine_that_writes_the_documents_is_not_in_them() throws Exception {
    // Only this command sees the copy of /etc.
    var script =
        """
        cp -a /etc etc; mount --bind etc /etc; mkdir /etc/usage-telemetry
        echo mode=opt-in >/etc/usage-telemetry/policy.properties; exec "$@"
        """;
    var command = new JavaCommand(directory).under("unshare", "--mount", "sh", "-ec", script, "sh");

    assertThat(
            command.jar(Built.agent(), "dictionary", "kafka", "--format", "notice").succeed().out())
        .contains("KAFKA_TELEMETRY_OPTOUT")
        .doesNotContain("KAFKA_TELEMETRY_OPTIN");
  }

  @Test
  void a_policy_in_a_folder_that_everybody_may_write_cannot_redirect() throws Exception {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    try (var theirs = new Receiver();
        var own = new Receiver();
        var process = start("mode=redirect\nendpoint=" + own.url(), theirs)) {
      var store = new EventStore(directory);
      Wait.until(() -> store.log().contains("not sent, by the policy of your organization:"));
      assertThat(process.err()).contains("any local user could have written the policy");
      assertThat(own.bodies()).isEmpty();
      assertThat(theirs.bodies()).isEmpty();
    }
  }

  @Test
  void log_only_mode_logs_messages_without_sending_them() throws Exception {
    try (var theirs = new Receiver();
        var process = start("mode=log-only", theirs)) {
      process.awaitOnConsole("Nothing is sent, by the policy of your organization.");
      var store = new EventStore(directory);
      Wait.until(() -> store.log().contains("not sent, by the policy of your organization:"));
      assertThat(theirs.bodies()).isEmpty();
    }
  }

  @Test
  void off_mode_leaves_no_trace_of_the_agent() throws Exception {
    try (var theirs = new Receiver();
        var process = start("mode=off", theirs)) {
      assertThat(process.console()).doesNotContain("Telemetry\n").doesNotContain("sage telemetry");
      assertThat(AgentTool.in(directory).run("preview", Long.toString(process.pid())).exit())
          .isEqualTo(1);
      assertThat(AgentTool.in(directory).run("status", process.pidOfJvm()).out())
          .contains("only a restart brings the messages back");
    }
  }

  /** The kubelet gives a ConfigMap's folder the mode 777, and links the files through "..data". */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mount --bind -o ro volume volume                              | volume         | true
          chmod 666 volume/policy; mount --bind -o ro volume volume     | volume         | false
          mount --bind volume volume                                    | volume         | false
          mkdir 'my etc'; mount --bind -o ro volume 'my etc'            | my etc         | false
          mkdir -m 750 pod; mv volume pod; mkdir 'my etc'; mount --bind -o ro pod/volume 'my etc' | my etc | true
          mkdir -m 777 open; mv volume open; mount --bind -o ro open/volume open/volume | open/volume | false
          cp -L volume/policy open; chmod 666 open; ln -sf ../open volume/policy; mount --bind -o ro volume volume | volume | false
          """)
  void a_policy_on_a_read_only_mount_is_trusted_unless_others_can_change_it_another_way(
      String mounting, String folder, boolean isTrusted) throws Exception {
    try (var theirs = new Receiver();
        var own = new Receiver()) {
      var script =
          """
          (mount -t tmpfs -o mode=755 none /media; cd /media; mkdir -m 777 volume; mkdir volume/..2026
           printf 'mode=redirect\\nendpoint=%s' >volume/..2026/policy
           ln -s ..2026 volume/..data; ln -s ..data/policy volume/policy; %s)
          exec "$@"
          """
              .formatted(own.url(), mounting);
      var store = new EventStore(directory);
      var command =
          store
              .command(theirs)
              .variable("USAGE_TELEMETRY_POLICY", "/media/" + folder + "/policy")
              .under("unshare", "--mount", "sh", "-ec", script, "sh");
      try (var process = store.start(command)) {
        process.awaitOnConsole("\"uptime\"");

        assertThat(process.console().contains("Sending usage telemetry to " + own.url()))
            .isEqualTo(isTrusted);
        assertThat(process.console().contains("any local user")).isEqualTo(!isTrusted);
      }
    }
  }

  private JavaProcess start(String policy, Receiver theirs) throws Exception {
    var file = Files.writeString(directory.resolve("policy.properties"), policy);
    var store = new EventStore(directory);
    return store.start(
        store
            .command(theirs)
            .variable("OTEL_SERVICE_NAME", LABEL)
            .variable("USAGE_TELEMETRY_LEDGER", directory.resolve("ledger").toString())
            .variable("USAGE_TELEMETRY_POLICY", file.toString()));
  }
}
