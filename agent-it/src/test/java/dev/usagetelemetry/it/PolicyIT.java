package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An organization's policy, in a real server. */
@Tag("full")
class PolicyIT {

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
    }
  }

  private JavaProcess start(String policy, Receiver theirs) throws Exception {
    var file = Files.writeString(directory.resolve("policy.properties"), policy);
    var store = new EventStore(directory);
    return store.start(store.command(theirs).variable("USAGE_TELEMETRY_POLICY", file.toString()));
  }
}
