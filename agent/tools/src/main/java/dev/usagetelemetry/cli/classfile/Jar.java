package dev.usagetelemetry.cli.classfile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.Attributes;
import java.util.stream.Stream;

/** What a jar on the class path says about itself. Each jar has one such object. */
public final class Jar {

  /** For a class in a folder. The jar that it will be built into may have any entry. */
  static final Jar NOT_BUILT_YET = new Jar("");

  /**
   * A {@code pom.properties}, which Maven writes into each jar that it builds.
   *
   * @param path of that file in the jar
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

  /** The name of its file. */
  public String name() {
    return name;
  }

  /** Whether it is a jar, and not a folder of classes. */
  public boolean isBuilt() {
    return !name.isEmpty();
  }

  /** Its own artifact and those of the dependencies that it bundles. */
  public List<MavenArtifact> artifacts() {
    return List.copyOf(artifacts);
  }

  /** A main attribute of its manifest. */
  public Optional<String> entry(String key) {
    return Optional.ofNullable(manifest.getValue(key));
  }

  /** Whether its manifest has an entry. For a class that is not in a jar yet, the answer is yes. */
  public boolean mayHave(String key) {
    return !isBuilt() || entry(key).isPresent();
  }

  /** Its name for people; empty if the manifest has none. */
  public Optional<String> title() {
    // Maven may write the name of an artifact, or a variable that nobody has filled in.
    return Stream.of("Implementation-Title", "Bundle-Name", "Specification-Title")
        .flatMap(key -> entry(key).stream())
        .filter(title -> title.matches("[A-Z][A-Za-z0-9 .:_-]{1,39}"))
        .findFirst();
  }
}
