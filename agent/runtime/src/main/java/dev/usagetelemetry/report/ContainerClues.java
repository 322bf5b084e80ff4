package dev.usagetelemetry.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Detects whether the process runs in a container. No single clue is enough: containerd leaves no
 * marker file, a new control group hides its path, a container can share the host's processes, and
 * a cleaned environment hides Kubernetes.
 *
 * @param environment the process's environment variables
 * @param root of the file system; another folder in tests
 */
record ContainerClues(Map<String, String> environment, Path root) {

  /**
   * Made by Docker and Podman, and by systemd for LXC, nspawn and others (<a
   * href="https://systemd.io/CONTAINER_INTERFACE/">its container interface</a>).
   */
  private static final List<String> MARKER_FILES =
      List.of(
          ".dockerenv", "run/.containerenv", "run/systemd/container", "run/host/container-manager");

  /** Set by Podman for every process, by LXC and nspawn only for the first. */
  private static final String MARKER_VARIABLE = "container";

  /** The processes of the machine itself: {@code PROC_PID_INIT_INO} of Linux. */
  private static final String OF_THE_MACHINE = "pid:[4026531836]";

  boolean isKubernetes() {
    return isSet("KUBERNETES_SERVICE_HOST") || exists("var/run/secrets/kubernetes.io");
  }

  boolean isContainer() throws IOException {
    return isKubernetes()
        || isSet(MARKER_VARIABLE)
        || MARKER_FILES.stream().anyMatch(this::exists)
        || hasOwnProcesses()
        || new ControlGroups(root).areOfAContainer();
  }

  private boolean hasOwnProcesses() throws IOException {
    var namespace = root.resolve("proc/self/ns/pid");
    return Files.isSymbolicLink(namespace)
        && !Files.readSymbolicLink(namespace).toString().equals(OF_THE_MACHINE);
  }

  private boolean exists(String path) {
    return Files.exists(root.resolve(path));
  }

  private boolean isSet(String variable) {
    return !environment.getOrDefault(variable, "").isEmpty();
  }
}
