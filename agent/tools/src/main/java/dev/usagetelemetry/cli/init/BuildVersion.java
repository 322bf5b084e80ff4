package dev.usagetelemetry.cli.init;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.classfile.Jar;
import dev.usagetelemetry.cli.classfile.Jar.MavenArtifact;
import dev.usagetelemetry.model.VersionText;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the version that a build has written into the jar of a class. */
final class BuildVersion {

  /** The likeliest first. */
  private static final List<String> MANIFEST_ENTRIES =
      List.of(
          "Implementation-Version",
          "Bundle-Version",
          "Product-Version",
          "Application-Version",
          "Build-Version",
          "Version");

  /** Mostly the version of a standard, or the first two numbers of the release. */
  private static final String SPECIFICATION = "Specification-Version";

  private final String className;
  private final ClassFiles classes;
  private final Jar jar;

  BuildVersion(String className, ClassFiles classes) {
    this.className = className;
    this.classes = classes;
    this.jar = classes.path().jarOf(className);
  }

  /**
   * The Maven artifact that the class belongs to. A jar that bundles its dependencies has their
   * {@code pom.properties} too, and may have none of its own, so a single one proves nothing.
   */
  Optional<MavenArtifact> artifact() {
    var artifacts = jar.artifacts().stream().filter(each -> isVersion(each.version())).toList();
    // A resemblance of names is weaker evidence than the jar's own manifest.
    var guessable = manifestEntry().isPresent() ? List.<MavenArtifact>of() : artifacts;
    return Stream.of(
            artifacts.stream().filter(each -> isInGroupOf(each) && hasNameOf(each)),
            artifacts.stream().filter(each -> isInGroupOf(each) && !isOfOtherPackages(each)),
            artifacts.stream().filter(this::hasNameOf),
            guessable.stream().filter(each -> isNamedAfterTheClass(each) && !isBundled(each)),
            guessable.stream().filter(each -> artifacts.size() == 1 && hasOneRootPackage()))
        .flatMap(matches -> matches.max(Comparator.comparing(this::wordsInClassName)).stream())
        .findFirst();
  }

  /** The entry of the manifest that has the version. */
  Optional<String> manifestEntry() {
    var isInFileName =
        jar.entry(SPECIFICATION).filter(it -> jar.name().endsWith("-" + it + ".jar"));
    return Stream.concat(MANIFEST_ENTRIES.stream(), isInFileName.map(it -> SPECIFICATION).stream())
        .filter(entry -> jar.entry(entry).filter(BuildVersion::isVersion).isPresent())
        .findFirst();
  }

  private static boolean isVersion(String text) {
    return VersionText.find(text).isPresent() && !text.matches("0(\\.0)*");
  }

  private boolean isInGroupOf(MavenArtifact artifact) {
    return className.startsWith(artifact.group().replace("-", "") + ".");
  }

  /**
   * As {@code nanohttpd} for the class {@code NanoHTTPD}, or {@code acme-server} for {@code acme}.
   */
  private boolean isNamedAfterTheClass(MavenArtifact artifact) {
    var parts = Stream.of(className.split("\\.", -1)).map(BuildVersion::letters).toList();
    return parts.contains(letters(artifact.name()))
        || wordsOf(artifact).limit(1).anyMatch(parts::contains);
  }

  /** Whether other classes of the jar than the server's seem to belong to an artifact. */
  private boolean isBundled(MavenArtifact artifact) {
    return isOfOtherPackages(artifact)
        || (!isInGroupOf(artifact)
            && classesOfTheJar().anyMatch(name -> name.startsWith(artifact.group() + ".")));
  }

  /** As in {@code server-1.2.jar}, {@code server-1.2-all.jar} and {@code server.jar}. */
  private boolean hasNameOf(MavenArtifact artifact) {
    return jar.name().startsWith(artifact.name() + "-" + artifact.version())
        || jar.name().equals(artifact.name() + ".jar");
  }

  /** Whether a word of the artifact's name is a package of the jar that the class is not in. */
  private boolean isOfOtherPackages(MavenArtifact artifact) {
    return wordsOf(artifact)
        .filter(word -> !isInClassName(word))
        .anyMatch(word -> classesOfTheJar().anyMatch(name -> name.contains("." + word + ".")));
  }

  /** A jar with the classes of a single product bundles nothing. */
  private boolean hasOneRootPackage() {
    var product = new Product(className, classes);
    return jar.artifacts().stream().noneMatch(this::isOfOtherPackages)
        && classesOfTheJar().filter(name -> name.contains(".")).allMatch(product::has);
  }

  private Stream<String> classesOfTheJar() {
    return classes.names().stream().filter(name -> classes.path().jarOf(name).equals(jar));
  }

  private long wordsInClassName(MavenArtifact artifact) {
    return wordsOf(artifact).filter(this::isInClassName).count();
  }

  private static Stream<String> wordsOf(MavenArtifact artifact) {
    return Stream.of(artifact.name().toLowerCase(Locale.ROOT).split("[-_.]", -1));
  }

  private boolean isInClassName(String text) {
    return letters(className).contains(letters(text));
  }

  private static String letters(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }
}
