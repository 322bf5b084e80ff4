package dev.usagetelemetry.it.artifact;

import dev.usagetelemetry.it.process.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Paths of the files that the build has made, and of the folders that tests may write to. */
public final class Built {

  private Built() {}

  /** The agent jar. */
  public static Path agent() {
    return path("it.agent");
  }

  /** The collector, which the build makes before these tests. */
  public static Path collector() {
    return target().resolve("../../collector/target/usage-telemetry-collector.jar").normalize();
  }

  public static Path mavenPlugin() {
    return agent()
        .resolveSibling("../maven-plugin/target/usage-telemetry-maven-plugin.jar")
        .normalize();
  }

  /** The JDK that forked JVMs run on. */
  public static Path jdk() {
    return path("it.jdk");
  }

  public static Path target() {
    return path("it.target");
  }

  /** Sources of the programs that use servers. */
  public static Path clients() {
    return path("it.module").resolve("src/test/clients");
  }

  /** Projects of programs that are built with a framework's own Maven plug-in. */
  static Path applications() {
    return path("it.module").resolve("src/test/applications");
  }

  /** The profiles that are built into the agent. */
  public static Path profiles() {
    return path("it.module").resolveSibling("agent/runtime/src/main/resources/profiles");
  }

  /** The message of an EventStoreDB node, as its vendor shows it. */
  public static Path referenceMessage() {
    return path("it.module")
        .resolveSibling("agent/runtime/src/test/resources/reference-message.json");
  }

  /** The ids of those profiles, in order. */
  public static List<String> profileIds() throws IOException {
    try (var files = Files.list(profiles())) {
      return files
          .map(file -> file.getFileName().toString().replace(".json", ""))
          .sorted()
          .toList();
    }
  }

  /** The hand-written part of a server's page. */
  public static Path handwrittenPage(String id) {
    return path("it.module").resolve("src/test/resources/servers").resolve(id).resolve("page.md");
  }

  /** Profiles as a vendor would write them, for servers without a built-in one. */
  public static Path journeys() {
    return path("it.module").resolve("src/test/resources/journeys");
  }

  /** What earlier releases wrote and accepted, in a folder for each. */
  public static Path releasedFiles() {
    return path("it.module").resolve("src/test/resources/released");
  }

  /** The documents of the project. */
  public static Path documents() {
    return path("it.module").resolveSibling("docs");
  }

  /** The script that finds JDKs. */
  public static Path findJdk() {
    return path("it.module").resolveSibling(".ci/find-jdk");
  }

  /** A jar of the example programs of this module. */
  public static Path jar(String name) {
    return target().resolve(name);
  }

  /** Feature release of {@link #jdk}. */
  public static int jdkFeatureRelease() {
    return Integer.parseInt(Jdk.version(jdk()).split("\\.", 2)[0]);
  }

  private static Path path(String property) {
    return Path.of(System.getProperty(property)).toAbsolutePath().normalize();
  }
}
