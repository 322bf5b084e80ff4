package dev.usagetelemetry.machine;

import dev.usagetelemetry.file.SystemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Detects whether the process runs in a container. No single clue finds every container: containerd
 * leaves no marker file, a new control group hides its path, a container can share the host's
 * processes, and a cleaned environment hides Kubernetes.
 */
public final class ContainerClues {

  /**
   * The environment variable that marks a container. Podman sets it for every process, LXC and
   * nspawn only for the container's first process.
   */
  private static final String MARKER_VARIABLE = "container";

  /**
   * The name that systemd gives as the container manager under the Windows Subsystem for Linux,
   * which is not counted as a container.
   */
  private static final String WSL = "wsl";

  /** The PID namespace of processes outside any container: Linux's {@code PROC_PID_INIT_INO}. */
  private static final String ROOT_PID_NAMESPACE = "pid:[4026531836]";

  private final Map<String, String> environment;
  private final Path root;
  private final BooleanSupplier oshi;
  private final ControlGroups groups;

  /**
   * Creates the detector. Tests replace the file system's {@code root}, and {@code oshi} is whether
   * the OSHI library detects a container.
   */
  public ContainerClues(Map<String, String> environment, Path root, BooleanSupplier oshi) {
    this.environment = environment;
    this.root = root;
    this.oshi = oshi;
    this.groups = new ControlGroups(root);
  }

  public boolean isKubernetes() {
    return isSet("KUBERNETES_SERVICE_HOST") || exists("var/run/secrets/kubernetes.io");
  }

  /**
   * Returns whether any clue shows that the process runs in a container.
   *
   * @throws IOException if none does and a check has failed, as OSHI's does without {@code /proc}
   */
  public boolean isContainer() throws IOException {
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
   * Returns whether this marker file of <a href="https://systemd.io/CONTAINER_INTERFACE/">systemd's
   * container interface</a>, which LXC, nspawn and others follow, exists and does not name WSL.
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
   * Returns whether WSL or systemd, and not a container, may have given this process its own PID
   * namespace. WSL does so for each distribution, and systemd for a service with {@code
   * PrivatePIDs=}. A container around systemd is found earlier, by its marker files.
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
