package dev.usagetelemetry.cli.classfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.Attributes;
import java.util.stream.Stream;

/**
 * The manifest and the Maven coordinates of one jar on the class path. Classes from the same jar
 * share one instance.
 */
public final class Jar {

  /**
   * The placeholder jar for classes that come from a folder, whose future manifest may have any
   * entry.
   */
  static final Jar NOT_BUILT_YET = new Jar("");

  /**
   * The coordinates from a {@code pom.properties}, which Maven writes into each jar that it builds.
   *
   * @param path the path of that file in the jar
   */
  public record MavenArtifact(String path, String group, String name, String version) {}

  private final String name;
  private final Attributes manifest = new Attributes();
  private final List<MavenArtifact> artifacts = new ArrayList<>();

  Jar(String name) {
    this.name = name;
  }

  void addManifest(Attributes main) {
    manifest.putAll(main);
  }

  void addProperties(String path, Properties entries) {
    var parts = path.split("/", -1);
    if (path.matches("META-INF/maven/[\\w.-]+/[\\w.-]+/pom\\.properties")) {
      artifacts.add(
          new MavenArtifact(path, parts[2], parts[3], entries.getProperty("version", "")));
    }
  }

  public String name() {
    return name;
  }

  public boolean isBuilt() {
    return !name.isEmpty();
  }

  /** Returns the Maven artifacts in this jar. A shaded jar has those of its dependencies too. */
  public List<MavenArtifact> artifacts() {
    return List.copyOf(artifacts);
  }

  public Optional<String> entry(String key) {
    return Optional.ofNullable(manifest.getValue(key));
  }

  /**
   * Returns whether the manifest has this attribute; always true for a folder of classes, which has
   * no jar yet.
   */
  public boolean mayHave(String key) {
    return !isBuilt() || entry(key).isPresent();
  }

  /**
   * Returns the product name from the manifest's title attributes, or empty if none looks like a
   * short, capitalized name.
   */
  public Optional<String> title() {
    // The pattern rejects an artifact id and an unresolved ${variable}, which Maven builds often
    // write there.
    return Stream.of("Implementation-Title", "Bundle-Name", "Specification-Title")
        .flatMap(key -> entry(key).stream())
        .filter(title -> title.matches("[A-Z][A-Za-z0-9 .:_-]{1,39}"))
        .findFirst();
  }
}
