package dev.usagetelemetry.it.artifact;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Merges libraries into one jar under an application's manifest, as Maven's shade plug-in does. */
public final class ShadedJar {
  /** Of the application, and so never of a server in it. */
  public static final String VERSION = "7.3.1";

  private static final String MANIFEST =
      """
      Manifest-Version: 1.0
      Implementation-Title: shop
      Implementation-Version: %1$s
      Specification-Version: %1$s
      Bundle-SymbolicName: com.example.shop
      Bundle-Version: %1$s
      """
          .formatted(VERSION);

  private ShadedJar() {}

  /** Writes the jar from those in a folder. Of several files with one name, the first counts. */
  public static Path of(Path libraries, Path jar) throws IOException {
    var manifest =
        new Manifest(new ByteArrayInputStream(MANIFEST.getBytes(StandardCharsets.UTF_8)));
    var written = new HashSet<String>();
    try (var files = Files.list(libraries);
        var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      out.setLevel(0);
      for (var library : files.sorted(Collections.reverseOrder()).toList()) {
        try (var zip = new ZipFile(library.toFile())) {
          for (var entry : Collections.list(zip.entries())) {
            var name = entry.getName();
            if (!name.matches("META-INF/(MANIFEST.MF|.*\\.(SF|RSA))") && written.add(name)) {
              out.putNextEntry(new ZipEntry(name));
              zip.getInputStream(entry).transferTo(out);
            }
          }
        }
      }
    }
    return jar;
  }
}
