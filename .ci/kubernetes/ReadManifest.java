import static java.lang.Boolean.FALSE;
import static java.lang.Boolean.TRUE;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1Capabilities;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1PodSecurityContext;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1SecretKeySelector;
import io.kubernetes.client.openapi.models.V1SecurityContext;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * Reads Deployments, StatefulSets and Services with the fields and types of the Kubernetes API, and
 * fails on any other, and on a pod that a namespace with the "restricted" standard would refuse.
 *
 * <p>Prints a line for each container of a pod, in start order: volumes and environment as options
 * of {@code buildah run}, the image, the command and its arguments. A line follows for each probe,
 * with its port and path.
 */
class ReadManifest {

  public static void main(String[] file) throws Exception {
    var options = new LoaderOptions();
    options.setAllowDuplicateKeys(false);
    for (Object yaml : new Yaml(options).loadAll(Files.readString(Path.of(file[0])))) {
      var given = new Gson().toJsonTree(yaml);
      // A cluster rejects "true" in place of true, but these models silently convert it.
      if (!has(JsonParser.parseString(read(given)), given)) {
        throw new IllegalArgumentException("A value of the wrong type: " + given);
      }
    }
  }

  /** Prints its pod, and returns what the models have read. */
  private static String read(JsonElement given) throws Exception {
    switch (given.getAsJsonObject().get("kind").getAsString()) {
      case "Deployment" -> {
        V1Deployment.validateJsonElement(given);
        var read = V1Deployment.fromJson(given.toString()).apiVersion("apps/v1");
        print(read.getSpec().getTemplate().getSpec());
        return read.toJson();
      }
      case "StatefulSet" -> {
        V1StatefulSet.validateJsonElement(given);
        var read = V1StatefulSet.fromJson(given.toString()).apiVersion("apps/v1");
        print(read.getSpec().getTemplate().getSpec());
        return read.toJson();
      }
      default -> {
        V1Service.validateJsonElement(given);
        return V1Service.fromJson(given.toString()).apiVersion("v1").kind("Service").toJson();
      }
    }
  }

  /** The rules of https://kubernetes.io/docs/concepts/security/pod-security-standards/. */
  private static void requireRestricted(V1PodSpec pod) {
    var ofPod = requireNonNullElse(pod.getSecurityContext(), new V1PodSecurityContext());
    require(
        Stream.of(pod.getHostNetwork(), pod.getHostPID(), pod.getHostIPC()).noneMatch(TRUE::equals),
        "the pod shares a namespace of its host");
    for (var volume : pod.getVolumes()) {
      require(volume.getEmptyDir() != null, volume.getName() + " is no emptyDir");
    }
    for (var container :
        Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()).toList()) {
      var name = container.getName();
      var own = requireNonNullElse(container.getSecurityContext(), new V1SecurityContext());
      var nonRoot = own.getRunAsNonRoot() == null ? ofPod.getRunAsNonRoot() : own.getRunAsNonRoot();
      var seccomp =
          own.getSeccompProfile() == null ? ofPod.getSeccompProfile() : own.getSeccompProfile();
      var capabilities = requireNonNullElse(own.getCapabilities(), new V1Capabilities());
      require(TRUE.equals(nonRoot), name + " may run as root");
      require(
          FALSE.equals(own.getAllowPrivilegeEscalation()) && !TRUE.equals(own.getPrivileged()),
          name + " may gain privileges");
      require(
          capabilities.getDrop().contains("ALL") && capabilities.getAdd().isEmpty(),
          name + " keeps capabilities");
      require(
          seccomp != null && seccomp.getType().equals("RuntimeDefault"),
          name + " has no seccomp profile");
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException("Not \"restricted\": " + otherwise);
    }
  }

  private static void print(V1PodSpec pod) {
    requireRestricted(pod);
    pod.getInitContainers().forEach(ReadManifest::print);
    pod.getContainers().forEach(ReadManifest::print);
  }

  /** A Secret is a file of variables in the folder "secrets". */
  private static String secret(V1SecretKeySelector wanted) {
    try (var in = Files.newBufferedReader(Path.of("secrets", wanted.getName()))) {
      var values = new Properties();
      values.load(in);
      return requireNonNull(values.getProperty(wanted.getKey()), wanted.getKey());
    } catch (IOException missing) {
      throw new UncheckedIOException(missing);
    }
  }

  /** Whether the models have read every given value. They add empty lists. */
  private static boolean has(JsonElement read, JsonElement given) {
    if (given.isJsonObject()) {
      return given.getAsJsonObject().entrySet().stream()
          .allMatch(field -> has(read.getAsJsonObject().get(field.getKey()), field.getValue()));
    }
    if (given.isJsonArray()) {
      var items = given.getAsJsonArray();
      return IntStream.range(0, items.size())
          .allMatch(i -> has(read.getAsJsonArray().get(i), items.get(i)));
    }
    return given.equals(read);
  }

  private static void print(V1Container container) {
    var words = new ArrayList<String>();
    for (var mount : container.getVolumeMounts()) {
      var readOnly = Boolean.TRUE.equals(mount.getReadOnly()) ? ":ro" : "";
      var folder = Path.of(mount.getName()).toAbsolutePath();
      words.add("--volume=" + folder + ":" + mount.getMountPath() + readOnly);
    }
    for (var variable : container.getEnv()) {
      var value =
          variable.getValueFrom() == null
              ? variable.getValue()
              : secret(variable.getValueFrom().getSecretKeyRef());
      words.add("--env=" + variable.getName() + "=" + value);
    }
    words.add(container.getImage());
    words.addAll(container.getCommand());
    words.addAll(container.getArgs());
    System.out.println(String.join(" ", words));
    Stream.of(
            container.getStartupProbe(),
            container.getLivenessProbe(),
            container.getReadinessProbe())
        .filter(probe -> probe != null)
        .map(probe -> probe.getHttpGet())
        .forEach(get -> System.out.println(get.getPort() + get.getPath()));
  }
}
