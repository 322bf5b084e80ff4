package dev.usagetelemetry.report;

import dev.usagetelemetry.file.SystemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Detects whether the process runs in a container, with the OSHI library and further clues. No
 * single clue finds every container: containerd leaves no marker file, a new control group hides
 * its path, a container can share the host's processes, and a cleaned environment hides Kubernetes.
 */
final class ContainerClues {

  /**
   * The environment variable that marks a container. Podman sets it for every process, LXC and
   * nspawn only for the first.
   */
  private static final String MARKER_VARIABLE = "container";

  /**
   * The container manager that systemd names under the Windows Subsystem for Linux, which the agent
   * does not count as a container.
   */
  private static final String WSL = "wsl";

  /** The PID namespace of processes outside any container: Linux's {@code PROC_PID_INIT_INO}. */
  private static final String ROOT_PID_NAMESPACE = "pid:[4026531836]";

  private final Map<String, String> environment;
  private final Path root;
  private final BooleanSupplier oshi;
  private final ControlGroups groups;

  /**
   * Creates the detector. {@code root} is the file system's root or a test's folder, and {@code
   * oshi} is the OSHI library's verdict.
   */
  ContainerClues(Map<String, String> environment, Path root, BooleanSupplier oshi) {
    this.environment = environment;
    this.root = root;
    this.oshi = oshi;
    this.groups = new ControlGroups(root);
  }

  boolean isKubernetes() {
    return isSet("KUBERNETES_SERVICE_HOST") || exists("var/run/secrets/kubernetes.io");
  }

  /**
   * Returns whether the process runs in a container. One positive clue is enough, even if another
   * check fails, as OSHI does without {@code /proc}.
   *
   * @throws IOException if no clue is positive and a check has failed
   */
  boolean isContainer() throws IOException {
    List<Clue> clues =
        List.of(
            this::isKubernetes,
            () -> isSet(MARKER_VARIABLE),
            () -> namesAManager("run/systemd/container"),
            () -> namesAManager("run/host/container-manager"),
            groups::areOfAContainer,
            () -> hasOwnProcesses() && !isSeparatedByItsSystem(),
            () -> !groups.areOnlyNamedLikeAContainer() && oshi.getAsBoolean());
    Throwable failure = null;
    for (var clue : clues) {
      try {
        if (clue.saysYes()) {
          return true;
        }
      } catch (IOException | RuntimeException | LinkageError unknown) {
        failure = unknown;
      }
    }
    if (failure != null) {
      throw new IOException(failure);
    }
    return false;
  }

  private interface Clue {
    boolean saysYes() throws IOException;
  }

  /**
   * Returns whether a file of <a href="https://systemd.io/CONTAINER_INTERFACE/">systemd's container
   * interface</a>, which LXC, nspawn and others follow, names a container manager.
   */
  private boolean namesAManager(String path) {
    try {
      return !SystemFile.text(root.resolve(path).toFile()).strip().equals(WSL);
    } catch (IOException unreadable) {
      return exists(path);
    }
  }

  private boolean hasOwnProcesses() throws IOException {
    var namespace = root.resolve("proc/self/ns/pid");
    return Files.isSymbolicLink(namespace)
        && !Files.readSymbolicLink(namespace).toString().equals(ROOT_PID_NAMESPACE);
  }

  /**
   * Returns whether a separate PID namespace has a cause other than a container. WSL gives each
   * distribution its own, and so does systemd for a service with {@code PrivatePIDs=}. If systemd
   * itself runs in a container, its container interface files have already shown that.
   */
  private boolean isSeparatedByItsSystem() throws IOException {
    return isSet("WSL_DISTRO_NAME")
        || exists("run/WSL")
        || exists("run/systemd/system")
        || groups.areOfAService();
  }

  private boolean exists(String path) {
    return Files.exists(root.resolve(path));
  }

  private boolean isSet(String variable) {
    return !environment.getOrDefault(variable, "").isEmpty();
  }
}
