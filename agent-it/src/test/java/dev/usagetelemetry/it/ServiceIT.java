package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server as a service runs it: without a locale, and as a user of its own. */
@Tag("full")
class ServiceIT {

  private static final int GROUP = 31_000;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "LEDGER, ledger",
    "DEBUG, debug",
    "CONFIG, config",
    "COMPANY, company",
    "PRODUCT, product"
  })
  void without_a_locale_a_setting_with_an_umlaut_is_named_with_the_cause(
      String variable, String key) throws Exception {
    var store = new EventStore(directory);
    try (var receiver = new Receiver();
        var process =
            store.start(withoutLocale(store.command(receiver), variable, "b\\303\\274ro"))) {
      assertThat(process.err())
          .containsPattern("stays off: setting " + key + " .*set LANG=C.UTF-8");
    }
  }

  @Test
  void two_users_record_in_a_ledger_of_their_group() throws Exception {
    assertThat(System.getProperty("user.name"))
        .as("only root can be other users")
        .isEqualTo("root");
    var shared = Files.createDirectories(directory.resolve("shared"));
    var ledger = Files.createFile(shared.resolve("ledger.jsonl"));
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    giveToGroup(shared, "rwxrwxr-x");
    giveToGroup(ledger, "rw-rw-r--");
    var agent = Files.copy(Built.agent(), directory.resolve("agent.jar"));
    var server = Files.copy(Built.jar("event-store.jar"), directory.resolve("store.jar"));
    var profile = Files.copy(EventStore.profile(), directory.resolve("store.json"));
    for (var user = GROUP + 1; user <= GROUP + 2; user++) {
      var home = Files.createDirectories(directory.resolve("home" + user));
      Files.setAttribute(home, "unix:uid", user);
      var before = Files.readAllLines(ledger).size();
      try (var receiver = new Receiver();
          var process =
              new JavaCommand(home)
                  .under("setpriv", "--reuid=" + user, "--regid=" + user, "--groups=" + GROUP)
                  .agent(
                      agent,
                      "first-report=PT1S,profiles=%s,ledger=%s,endpoint=%s"
                          .formatted(profile, ledger, receiver.url()))
                  .jar(server, "--db=" + home.resolve("db"))
                  .start()) {
        receiver.awaitAny();
        assertThat(Files.readAllLines(ledger)).as(process.console()).hasSizeGreaterThan(before);
      }
    }
  }

  private static void giveToGroup(Path file, String mode) throws Exception {
    Files.setAttribute(file, "unix:gid", GROUP);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }

  /** A shell makes the bytes, since this JVM may have no locale either. */
  private static JavaCommand withoutLocale(JavaCommand command, String setting, String escaped) {
    var script = "export LC_ALL=C USAGE_TELEMETRY_%s=\"$(printf '%s')\"; exec \"$@\"";
    return command.under("sh", "-c", script.formatted(setting, escaped), "sh");
  }
}
