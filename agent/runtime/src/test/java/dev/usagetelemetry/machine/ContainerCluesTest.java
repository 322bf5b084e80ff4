package dev.usagetelemetry.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Makes the files of another runtime, in a folder that stands for the root. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links")
class ContainerCluesTest {

  private static final String ID =
      "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

  @TempDir Path root;

  /**
   * Each clue is all that tells a process from one on a machine of its own. OSHI sees a container
   * where a row names it.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          variable PATH=/bin                                                    | machine
          oshi .dockerenv                                                       | container
          oshi run/.containerenv                                                | container
          oshi group /lxc/web                                                   | container
          file run/systemd/container                                            | container
          file run/host/container-manager                                       | container
          variable container=podman                                             | container
          variable container=lxc                                                | container
          variable container=                                                   | machine

          # Plain containerd leaves no other trace, and LXC and nspawn no variable but for the first.
          processes pid:[4026532561]                                            | container

          # WSL and systemd's PrivatePIDs= separate processes too.
          processes pid:[4026532561] + file run/WSL/1_interop                   | machine
          processes pid:[4026532561] + variable WSL_DISTRO_NAME=Ubuntu          | machine
          processes pid:[4026532561] + file run/systemd/system/x + manager wsl  | machine
          processes pid:[4026532561] + file run/systemd/system/x                | machine
          processes pid:[4026532561] + group /system.slice/kafka.service        | machine
          processes pid:[4026532561] + file run/systemd/system/x + manager lxc  | container

          group /docker/ID                                                      | container
          group /system.slice/docker-ID.scope                                   | container
          group /machine.slice/libpod-ID.scope/container                        | container
          group /kubepods.slice/kubepods-besteffort.slice/cri-containerd-ID.scope | container
          group /lxc.payload.web/system.slice/kafka.service                     | container
          group /machine.slice/systemd-nspawn@web.service/payload               | container
          oshi group /system.slice/docker-registry-ui.service                   | machine
          group /system.slice/containerd.service                                | machine
          group /system.slice/lxcfs.service                                     | machine
          oshi group /system.slice/podman-exporter.service                      | machine

          variable KUBERNETES_SERVICE_HOST=10.96.0.1                            | pod
          variable KUBERNETES_SERVICE_HOST=                                     | machine
          file var/run/secrets/kubernetes.io/serviceaccount/token               | pod
          """)
  void one_clue_is_enough(String row, String where) throws IOException {
    var environment = new HashMap<String, String>();
    write("etc/passwd", "");
    write("proc/self/cgroup", "0::/\n");
    var processes = "pid:[4026531836]";
    for (var clue : row.replace("ID", ID).replace("oshi group", "group").split(" \\+ ", -1)) {
      var words = clue.split(" ", 2);
      switch (words[0]) {
        case "file", "oshi" -> write(words[1], "");
        case "manager" -> write("run/systemd/container", words[1] + "\n");
        case "group" -> write("proc/self/cgroup", "1:name=systemd:" + words[1] + "\n");
        case "processes" -> processes = words[1];
        default -> {
          var equals = words[1].indexOf('=');
          environment.put(words[1].substring(0, equals), words[1].substring(equals + 1));
        }
      }
    }
    var namespaces = Files.createDirectories(root.resolve("proc/self/ns"));
    Files.createSymbolicLink(namespaces.resolve("pid"), Path.of(processes));

    var clues = new ContainerClues(environment, root, () -> row.startsWith("oshi"));
    assertThat(clues.isContainer()).isEqualTo(!where.equals("machine"));
    assertThat(clues.isKubernetes()).isEqualTo(where.equals("pod"));
  }

  @Test
  void a_clue_that_fails_leaves_a_yes_standing_and_makes_a_no_unknown() throws IOException {
    Files.createDirectories(root.resolve("proc/self/cgroup")); // It exists, and cannot be read.
    assertThatIOException()
        .isThrownBy(new ContainerClues(Map.of(), root, () -> false)::isContainer);
    assertThat(new ContainerClues(Map.of(), root, () -> true).isContainer()).isTrue();
  }

  private void write(String path, String text) throws IOException {
    var file = root.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
