package dev.usagetelemetry.capture;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.Properties;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/** Reads properties files and manifests in a server's jars. */
final class ClassPathFacts {

  /** In bytes. A longer file is something else, and might fill the host's heap. */
  private static final int LONGEST = 1 << 20;

  private ClassPathFacts() {}

  /** An entry of a properties file, as the loader of a class of the server sees it. */
  static @Nullable String resource(Class<?> near, String path, String key) {
    var loader = near.getClassLoader();
    try (var in =
        loader == null
            ? ClassLoader.getSystemResourceAsStream(path)
            : loader.getResourceAsStream(path)) {
      if (in == null) {
        return null;
      }
      var content = in.readNBytes(LONGEST + 1);
      if (content.length > LONGEST) {
        return null;
      }
      var properties = new Properties();
      properties.load(new ByteArrayInputStream(content));
      return properties.getProperty(key);
    } catch (IOException | IllegalArgumentException unreadable) {
      return null;
    }
  }

  /** A main attribute in the manifest of the jar that a class came from. */
  static @Nullable String manifest(Class<?> of, String key) {
    var source = of.getProtectionDomain().getCodeSource();
    if (source == null || source.getLocation() == null) {
      return null;
    }
    try {
      var manifest = manifest(source.getLocation());
      return manifest == null ? null : manifest.getMainAttributes().getValue(key);
    } catch (IOException | URISyntaxException | IllegalArgumentException noJar) {
      return null;
    }
  }

  private static @Nullable Manifest manifest(URL jar) throws IOException, URISyntaxException {
    var address = file(jar.toURI());
    if (address.getScheme().equals("jar")) {
      return nested(jar);
    }
    try (var file = new JarFile(new File(address), false)) {
      return file.getManifest();
    }
  }

  /**
   * The URL of a jar file. JBoss Modules gives {@code jar:file:/a.jar!/}, most loaders {@code
   * file:/a.jar}. A jar inside a jar, as in Spring Boot, keeps its URL.
   */
  private static URI file(URI location) throws URISyntaxException {
    var inJar = location.getRawSchemeSpecificPart();
    var end = inJar.length() - "!/".length();
    return "jar".equals(location.getScheme())
            && inJar.startsWith("file:")
            && inJar.indexOf("!/") == end
        ? new URI(inJar.substring(0, end))
        : location;
  }

  /** Uses the server's own handler for such a URL, which came with the class. */
  private static @Nullable Manifest nested(URL jar) throws IOException {
    var address = jar.toString();
    if (!address.startsWith("jar:file:") && !address.startsWith("jar:nested:")) {
      // The agent fetches nothing from any other URL.
      return null;
    }
    try (var in = new URL(jar, "META-INF/MANIFEST.MF").openStream()) {
      return new Manifest(in);
    }
  }
}
