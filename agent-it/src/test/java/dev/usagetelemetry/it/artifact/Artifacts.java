package dev.usagetelemetry.it.artifact;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Fetches published artifacts of real servers with Maven. */
public final class Artifacts {

  private Artifacts() {}

  /**
   * All jars that some artifacts need, as a class path with a wildcard.
   *
   * @param name of the folder, unique for these artifacts
   * @param coordinates {@code group:artifact:version}, then a classifier if there is one; {@code
   *     import:group:artifact:version} for a BOM; {@code -group:artifact} for one to exclude
   */
  public static String classPath(String name, String... coordinates) throws IOException {
    return folder(name, coordinates) + "/*";
  }

  /** The folder that holds those jars. */
  public static Path folder(String name, String... coordinates) throws IOException {
    return fetch(name, "copy-dependencies", Dependencies.of(coordinates), "").resolve("lib");
  }

  /** The folder with the jars that a server's {@code libraries.txt} lists, and those they need. */
  public static Path libraries(ServerFolder server, String version) throws IOException {
    var artifacts =
        server.lines("libraries.txt").stream().map(line -> line.replace("VERSION", version));
    return folder(server.id() + "-" + version, artifacts.toArray(String[]::new));
  }

  /**
   * A distribution, unpacked.
   *
   * @param type {@code tar.gz} or {@code zip}
   * @param classifier empty if there is none
   * @return the one folder in it
   */
  public static Path distribution(
      String group, String artifact, String version, String type, String classifier)
      throws IOException {
    return unpacked(
        artifact + "-" + version, item(group, artifact, version, type, classifier, "lib"));
  }

  /**
   * A distribution, unpacked, with a plug-in below it.
   *
   * @param name of the folder, unique for these artifacts
   * @param into folder for the plug-in, relative to {@code lib}
   */
  public static Path distribution(
      String name, List<String> distribution, List<String> plugin, String into) throws IOException {
    return unpacked(
        name,
        item(distribution.get(0), distribution.get(1), distribution.get(2), "zip", "", "lib")
            + item(plugin.get(0), plugin.get(1), plugin.get(2), "zip", "", "lib/" + into));
  }

  private static String item(
      String group, String artifact, String version, String type, String classifier, String into) {
    return """
    <artifactItem>
      <groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>
      <type>%s</type><classifier>%s</classifier><outputDirectory>%s</outputDirectory>
    </artifactItem>
    """
        .formatted(group, artifact, version, type, classifier, into);
  }

  private static Path unpacked(String name, String items) throws IOException {
    var configuration =
        "<configuration><artifactItems>" + items + "</artifactItems></configuration>";
    var folder = fetch(name, "unpack", "", configuration);
    try (var inside = Files.list(folder.resolve("lib"))) {
      return inside.filter(Files::isDirectory).findFirst().orElseThrow();
    }
  }

  private static Path fetch(String name, String goal, String dependencies, String configuration)
      throws IOException {
    var pom = pom(dependencies, configuration);
    return MavenCache.folder(
        name,
        pom,
        folder -> {
          Files.writeString(folder.resolve("pom.xml"), pom);
          MavenCache.maven(folder, "dependency:" + goal, "-DoutputDirectory=lib");
        });
  }

  private static String pom(String dependencies, String configuration) {
    return """
    <project><modelVersion>4.0.0</modelVersion>
    <groupId>fetch</groupId><artifactId>fetch</artifactId><version>1</version>
    <packaging>pom</packaging>
    %s
    <build><plugins><plugin>
      <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
      <version>3.8.1</version>
      %s
    </plugin></plugins></build></project>
    """
        .formatted(dependencies, configuration);
  }
}
