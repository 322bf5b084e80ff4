package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Runs {@code check} to see that every hook and every field of a built-in profile resolves. */
public final class ProfileResolves {

  private static final Set<String> CHECKED = ConcurrentHashMap.newKeySet();

  private ProfileResolves() {}

  /**
   * Checks the jars that a running server has opened, once for each version. Needs Linux, which
   * shows the open files of a process.
   */
  static void assertResolves(RealServer server, JavaProcess process) throws IOException {
    var files = Path.of("/proc", process.pidOfJvm(), "fd");
    if (server.hasCompleteClassPath()
        && Files.isDirectory(files)
        && CHECKED.add(server.id() + " " + server.version())) {
      check(server.id(), "--classpath", jars(files), Wait.TIMEOUT);
    }
  }

  /**
   * Checks several versions: each field must resolve in at least one.
   *
   * @param versions by name, the folder or the jar with its class files
   * @return the findings that are not errors
   */
  public static JsonNode assertResolves(String profile, Map<String, Path> versions)
      throws IOException {
    // A new folder, since check would also compare the versions that an earlier run left behind.
    var checks = Files.createDirectories(Built.target().resolve("checks"));
    var folder = Files.createTempDirectory(checks, profile);
    for (var version : versions.entrySet()) {
      link(folder.resolve(version.getKey()), version.getValue());
    }
    return check(
        profile, "--versions", folder.toString(), Wait.TIMEOUT.multipliedBy(versions.size()));
  }

  /** {@code check} expects a folder for each version, so a jar is linked into one. */
  private static void link(Path version, Path files) throws IOException {
    var link = Files.isDirectory(files) ? version : version.resolve(files.getFileName());
    Files.createDirectories(link.getParent());
    Files.createSymbolicLink(link, files);
  }

  private static JsonNode check(String profile, String option, String classes, Duration timeout)
      throws IOException {
    var result =
        AgentTool.in(Built.target().resolve("checks"))
            .command("check", profile, "--json", option, classes)
            .waitingUpTo(timeout)
            .run();
    var findings = Receiver.parse(result.out()).at("/findings");
    var differences = String.join("\n", Differences.of(profile));
    assertThat(findings.valueStream())
        .as("check of " + profile + result.err())
        .filteredOn(finding -> finding.at("/severity").asString().equals("ERROR"))
        .map(finding -> finding.at("/where").asString().replaceFirst("^message\\.", ""))
        .allMatch(differences::contains, "a field that some versions lack");
    return findings;
  }

  private static String jars(Path files) throws IOException {
    try (var open = Files.list(files)) {
      return open.map(ProfileResolves::target)
          .filter(file -> file.endsWith(".jar"))
          // Java 8 has its own classes in jars.
          .filter(file -> !file.contains("/jre/lib/"))
          .filter(file -> !file.equals(Built.agent().toString()))
          .distinct()
          .collect(Collectors.joining(":"));
    }
  }

  private static String target(Path link) {
    try {
      return Files.readSymbolicLink(link).toString();
    } catch (IOException closedMeanwhile) {
      return "";
    }
  }
}
