package dev.usagetelemetry.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.cli.server.ProcessMark.Strength;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CaveatsTest {

  private static final TypedCommand JAVA =
      new TypedCommand(List.of(System.getProperty("java.home") + "/bin/java", "-jar", "docker"));

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "systemctl start kafka, systemctl",
    "/usr/sbin/service tomcat10 start, service",
    "sudo -n -u kafka podman run kafka, podman",
    "env A=1 nohup docker compose up, docker",
    "kubectl apply -f server.yaml, kubectl",
    "ssh.exe host bin/start.sh, ssh"
  })
  void refuses_a_command_that_has_somebody_else_start_the_server(String line, String program) {
    assertThatThrownBy(() -> Caveats.refuseHandover(typed(line)))
        .hasMessageStartingWith("nothing was started: a server that \"" + program + "\" starts");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sudo -u docker start.sh", "bin/service start", "java -jar a.jar ssh"})
  void accepts_a_command_that_only_has_such_a_word(String line) {
    assertThat(typed(line).handover()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "systemctl start kafka",
        "  exec /usr/bin/systemctl start kafka",
        "[ -d /run/systemd ] && sudo -n systemctl start kafka",
        "if true; then systemctl \"$1\" kafka; fi",
        "su - kafka -c 'systemctl --user start kafka'"
      })
  void names_such_a_program_in_a_script(String line) throws IOException {
    assertThat(Caveats.of(script(line), Strength.OWN_FILTER))
        .contains("  a server that \"systemctl\" starts, which this command may run");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"# or: true; systemctl start kafka", "echo the service is up", "service = kafka"})
  void says_of_any_other_script_that_it_may_run_one(String line) throws IOException {
    assertThat(Caveats.of(script(line), Strength.OWN_FILTER))
        .contains(
            "  a server that a service manager, a container engine or another machine starts");
  }

  @Test
  void says_that_a_script_may_remove_the_mark() throws IOException {
    assertThat(Caveats.of(script("echo 0x37 > /proc/self/coredump_filter"), Strength.OWN_FILTER))
        .anyMatch(line -> line.endsWith("this command may set coredump_filter"));
  }

  @Test
  void says_nothing_if_the_command_is_a_jvm_that_can_be_marked() {
    assertThat(Caveats.of(JAVA, Strength.OWN_FILTER)).isEmpty();
  }

  @Test
  void says_what_a_weaker_mark_cannot_assure() {
    assertThat(Caveats.of(JAVA, Strength.VARIABLE_ONLY))
        .last()
        .asString()
        .contains("in the background or with a changed environment");
    assertThat(Caveats.of(JAVA, Strength.SHARED_FILTER))
        .last()
        .asString()
        .contains("stopping a background process");
  }

  private static TypedCommand typed(String line) {
    return new TypedCommand(List.of(line.split(" ", -1)));
  }

  private TypedCommand script(String line) throws IOException {
    var file = Files.writeString(directory.resolve("start.sh"), "#!/bin/sh\n" + line + "\n");
    return new TypedCommand(List.of(file.toString()));
  }
}
