package dev.usagetelemetry.cli.classfile;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The manifest and the Maven coordinates of one jar on the class path. Classes from the same jar
 * share one instance.
 */
public final class Jar {

  /**
   * The placeholder jar for classes that come from a folder, whose future manifest may have any
   * entry.
   */
  static final Jar NOT_BUILT_YET = new Jar("", null);

  /**
   * The coordinates from a {@code pom.properties}, which Maven writes into each jar that it builds.
   *
   * @param path the path of that file in the jar
   */
  public record MavenArtifact(String path, String group, String name, String version) {}

  private static final Pattern RELEASE = Pattern.compile("-v?([0-9]+(\\.[0-9]+)+)");

  private final String name;
  private final @Nullable Jar outer;
  private final Attributes manifest = new Attributes();
  private final List<MavenArtifact> artifacts = new ArrayList<>();
  private final Set<String> registeredNames = new HashSet<>();

  Jar(String name, @Nullable Jar outer) {
    this.name = name;
    this.outer = outer;
  }

  /** Returns the war or jar that this jar is nested in, or else this jar. */
  public Jar outermost() {
    return outer == null ? this : outer.outermost();
  }

  public boolean isWar() {
    return name.endsWith(".war");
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

  void addWebRegistrations(String text) {
    registeredNames.addAll(
        List.of(text.replaceAll("(?s:<!--.*?-->)|(?m:^#.*)", "").split("[^\\w.$]+")));
  }

  /** Returns whether this war's {@code web.xml}, a fragment or a service file names a class. */
  public boolean registers(String className) {
    return registeredNames.contains(className);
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
   * Returns the file's name up to its version, such as {@code shop} for {@code shop-1.2-all.jar}.
   */
  public String baseName() {
    return name.replaceFirst("([-_]v?[0-9]+(\\..*|-.*)?)?\\.[jw]ar$", "");
  }

  /** Returns the numbers of the version in the file's name, or else in the manifest. */
  public Optional<String> release() {
    return Stream.of(name, "-" + entry("Implementation-Version").orElse(""))
        .flatMap(text -> RELEASE.matcher(text).results())
        .map(found -> found.group(1))
        .findFirst();
  }

  /** Returns the manifest's titles, except for sentences and unresolved variables. */
  public Stream<String> titles() {
    return Stream.of("Implementation-Title", "Bundle-Name", "Specification-Title")
        .flatMap(key -> entry(key).stream())
        .filter(title -> title.matches("[A-Za-z][A-Za-z0-9 .:_-]{1,39}"));
  }
}
