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

/**
 * Finds the version that Maven or another build tool has written into the jar of a server's class.
 */
final class BuildVersion {

  /** The manifest attributes that may hold the version, the most likely one first. */
  private static final List<String> MANIFEST_ENTRIES =
      List.of(
          "Implementation-Version",
          "Bundle-Version",
          "Product-Version",
          "Application-Version",
          "Build-Version",
          "Version");

  /**
   * This attribute often has the version of a standard, or only the first two numbers of the
   * release. So it is used only if the jar's file name has the same version.
   */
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
   * Returns the Maven artifact that the server's class belongs to. A shaded jar also has the {@code
   * pom.properties} of its dependencies, and may have none of its own. So even a jar's only
   * artifact must fit the class in some way.
   */
  Optional<MavenArtifact> artifact() {
    var artifacts = jar.artifacts().stream().filter(each -> isVersion(each.version())).toList();
    // Guess from similar names only if the manifest has no version, which would be better evidence.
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
   * Returns whether the artifact's name, or its first word, is a part of the class's full name. An
   * example is {@code nanohttpd} for the class {@code NanoHTTPD}.
   */
  private boolean isNamedAfterTheClass(MavenArtifact artifact) {
    var parts = Stream.of(className.split("\\.", -1)).map(BuildVersion::letters).toList();
    return parts.contains(letters(artifact.name()))
        || wordsOf(artifact).limit(1).anyMatch(parts::contains);
  }

  /**
   * Returns whether the artifact seems to be a bundled dependency, because its name or group fits
   * other packages of the jar than the server's.
   */
  private boolean isBundled(MavenArtifact artifact) {
    return isOfOtherPackages(artifact)
        || (!isInGroupOf(artifact)
            && classesOfTheJar().anyMatch(name -> name.startsWith(artifact.group() + ".")));
  }

  /**
   * Returns whether the jar's file is named after the artifact, as in {@code server-1.2-all.jar} or
   * {@code server.jar}.
   */
  private boolean hasNameOf(MavenArtifact artifact) {
    return jar.name().startsWith(artifact.name() + "-" + artifact.version())
        || jar.name().equals(artifact.name() + ".jar");
  }

  /**
   * Returns whether a word of the artifact's name is a package in the jar, but not a part of the
   * server's class name.
   */
  private boolean isOfOtherPackages(MavenArtifact artifact) {
    return wordsOf(artifact)
        .filter(word -> !isInClassName(word))
        .anyMatch(word -> classesOfTheJar().anyMatch(name -> name.contains("." + word + ".")));
  }

  /**
   * Returns whether all classes of the jar are in the product's own packages, so that the jar
   * bundles no dependency.
   */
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
