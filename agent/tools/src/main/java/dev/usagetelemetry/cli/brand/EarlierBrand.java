package dev.usagetelemetry.cli.brand;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/**
 * Recognizes a jar that {@code brand} has written and may overwrite. An application's jar with a
 * branded jar merged into it does not count, because the application would be lost.
 */
final class EarlierBrand {

  private static final String ENTRY = "dev/usagetelemetry/entry/Premain.class";

  /**
   * The name prefixes of a branded jar's files, apart from signature files. {@code BuiltJarIT} has
   * a more detailed list.
   */
  private static final List<String> OURS =
      List.of(
          JarFile.MANIFEST_NAME,
          "META-INF/LICENSE",
          "META-INF/NOTICE",
          "META-INF/maven/",
          "META-INF/sbom/",
          "dev/usagetelemetry/entry/",
          "agent/");

  private EarlierBrand() {}

  static boolean isAt(Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (var jar = new JarFile(file.toFile(), false)) {
      var brand = jar.getEntry(BrandedJar.BRAND);
      return brand != null
          && brand.getSize() > 0
          && jar.getEntry(ENTRY) != null
          && jar.stream().map(JarEntry::getName).allMatch(EarlierBrand::isOurs);
    } catch (IOException | SecurityException noJar) {
      return false;
    }
  }

  private static boolean isOurs(String name) {
    var isFolder = name.endsWith("/");
    return isFolder || BrandedJar.isSignature(name) || OURS.stream().anyMatch(name::startsWith);
  }
}
