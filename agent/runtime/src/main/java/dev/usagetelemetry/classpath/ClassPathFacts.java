package dev.usagetelemetry.classpath;

import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.Collections;
import java.util.Properties;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads properties files and manifests in a server's jars. It skips every jar of this agent, which
 * is on the class path too and names the versions of the agent's own libraries.
 */
public final class ClassPathFacts {

  /**
   * The size limit for a manifest or properties file. A larger file is not read, since it might
   * fill the host application's heap.
   */
  private static final int MAX_FILE_BYTES = 1 << 20;

  /**
   * Matches the URL of the classes folder inside an application's jar, war or directory. The
   * archive's path ends with {@code !/} in Spring Boot before 3.2, with {@code /!} in later
   * versions, and with a star in Tomcat.
   */
  private static final Pattern APPLICATION =
      Pattern.compile(
          "(?:jar:file|jar:nested|war:file|file):(.+?)(?:!/|/!|\\*/|/)(?:BOOT|WEB)-INF/classes/?(?:!/)?");

  private static final String AGENT_MAIN_CLASS = "dev.usagetelemetry.entry.Main";

  private static final String UNREADABLE = "is in a file that is unreadable or too large";

  private ClassPathFacts() {}

  /**
   * Returns the value of a key in a properties file that the class loader of {@code near} finds;
   * null if the key or the file is missing.
   *
   * @throws ReadingFailed if the file is unreadable or too large
   */
  public static @Nullable String resource(Class<?> near, String path, String key) {
    try (var in = open(loaderOf(near), path)) {
      // A loader also gives no stream for a file that it finds but cannot open.
      if (in == null && findResource(near, path) == null) {
        return null;
      }
      var content = in == null ? null : in.readNBytes(MAX_FILE_BYTES + 1);
      if (content == null || content.length > MAX_FILE_BYTES) {
        throw ReadingFailed.withheld(UNREADABLE);
      }
      var properties = new Properties();
      properties.load(new ByteArrayInputStream(content));
      return properties.getProperty(key);
    } catch (IOException | IllegalArgumentException unreadable) {
      throw ReadingFailed.withheld(UNREADABLE);
    }
  }

  /**
   * Opens the first resource of this name that is not in a jar of this agent; null if there is
   * none.
   */
  private static @Nullable InputStream open(ClassLoader loader, String path) throws IOException {
    var first = loader.getResource(path);
    if (first == null || !isInAgent(first)) {
      // Let the loader open the resource, since only it knows how to open and close some kinds of
      // resources.
      return loader.getResourceAsStream(path);
    }
    var other = outsideAgent(loader, path);
    return other == null ? null : other.openStream();
  }

  /** Returns the URL of the file that {@link #resource} reads; null if there is none. */
  static @Nullable URL findResource(Class<?> near, String path) {
    try {
      var first = loaderOf(near).getResource(path);
      return first == null || !isInAgent(first) ? first : outsideAgent(loaderOf(near), path);
    } catch (IOException | IllegalArgumentException unreadable) {
      return null;
    }
  }

  private static @Nullable URL outsideAgent(ClassLoader loader, String path) throws IOException {
    for (var resource : Collections.list(loader.getResources(path))) {
      if (!isInAgent(resource)) {
        return resource;
      }
    }
    return null;
  }

  private static ClassLoader loaderOf(Class<?> type) {
    var loader = type.getClassLoader();
    return loader == null ? ClassLoader.getSystemClassLoader() : loader;
  }

  private static boolean isInAgent(URL resource) {
    var address = resource.toString();
    var endOfJar = address.lastIndexOf("!/");
    try {
      return endOfJar >= 0
          && isOfAgent(manifest(new URL(resource, address.substring(0, endOfJar) + "!/")));
    } catch (IOException | URISyntaxException | IllegalArgumentException noManifest) {
      return false;
    }
  }

  private static boolean isOfAgent(@Nullable Manifest manifest) {
    return manifest != null
        && AGENT_MAIN_CLASS.equals(manifest.getMainAttributes().getValue("Main-Class"));
  }

  /**
   * Returns the URL of the jar or the folder that a class came from, with links resolved; empty if
   * it is not known.
   */
  public static String location(@Nullable Class<?> of) {
    var source = of == null ? null : of.getProtectionDomain().getCodeSource();
    if (source == null || source.getLocation() == null) {
      return "";
    }
    try {
      return new File(file(source.getLocation().toURI())).getCanonicalFile().toURI().toString();
    } catch (IOException | URISyntaxException | IllegalArgumentException noFile) {
      return source.getLocation().toString();
    }
  }

  /**
   * Returns a main attribute in the manifest of the jar or the application that a class came from;
   * null if there is none, or if it is this agent's jar.
   */
  public static @Nullable String manifest(Class<?> of, String key) {
    var manifest = manifestOf(of);
    return manifest == null ? null : manifest.getMainAttributes().getValue(key);
  }

  /** Returns an attribute as the JVM reads it for a package, which can have its own section. */
  static @Nullable String manifestOfPackage(Class<?> of, String key) {
    var manifest = manifestOf(of);
    if (manifest == null) {
      return null;
    }
    var section = manifest.getAttributes(of.getPackageName().replace('.', '/') + "/");
    var own = section == null ? null : section.getValue(key);
    return own == null ? manifest.getMainAttributes().getValue(key) : own;
  }

  /**
   * Returns the file that is opened to read the manifest of a class; null if there is none, or if
   * the server's loader reads the manifest from a file that it has kept open.
   */
  static @Nullable File fileOfManifest(Class<?> of) {
    var source = of.getProtectionDomain().getCodeSource();
    if (source == null || source.getLocation() == null) {
      return null;
    }
    var application = APPLICATION.matcher(source.getLocation().toString());
    if (!application.matches()) {
      return ChangedFiles.behind(source.getLocation());
    }
    var root = ChangedFiles.at(application.group(1));
    return root.isDirectory() ? new File(root, JarFile.MANIFEST_NAME) : root;
  }

  private static @Nullable Manifest manifestOf(Class<?> of) {
    var source = of.getProtectionDomain().getCodeSource();
    if (source == null || source.getLocation() == null) {
      return null;
    }
    try {
      var manifest = manifest(source.getLocation());
      return isOfAgent(manifest) ? null : manifest;
    } catch (IOException | URISyntaxException | IllegalArgumentException noJar) {
      return null;
    }
  }

  private static @Nullable Manifest manifest(URL jar) throws IOException, URISyntaxException {
    var application = APPLICATION.matcher(jar.toString());
    if (application.matches()) {
      return ofApplication(new File(new URI("file:" + application.group(1))));
    }
    var address = file(jar.toURI());
    if (address.getScheme().equals("jar")) {
      return nested(jar);
    }
    return ofJar(new File(address));
  }

  private static @Nullable Manifest ofJar(File jar) throws IOException {
    try (var file = new JarFile(jar, false)) {
      return file.getManifest();
    }
  }

  /**
   * Reads the manifest of an application's archive or of its unpacked folder. Servlet containers
   * unpack a war, and container images often an executable jar.
   */
  private static @Nullable Manifest ofApplication(File root) throws IOException {
    if (root.isFile()) {
      return ofJar(root);
    }
    try {
      var content = NamedFile.bytes(new File(root, JarFile.MANIFEST_NAME), MAX_FILE_BYTES);
      return new Manifest(new ByteArrayInputStream(content));
    } catch (UnusableFile missing) {
      return null;
    }
  }

  /**
   * Normalizes the URL of a jar file: JBoss Modules gives {@code jar:file:/a.jar!/}, most loaders
   * {@code file:/a.jar}. A jar inside a jar, as in Spring Boot, keeps its URL.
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

  /**
   * Reads the manifest of a jar inside a jar through the URL's own handler, which the server
   * provides; null unless the jar is local.
   */
  private static @Nullable Manifest nested(URL jar) throws IOException {
    var address = jar.toString();
    if (!address.startsWith("jar:file:") && !address.startsWith("jar:nested:")) {
      // Open local jars only: the agent never fetches anything from another kind of URL.
      return null;
    }
    try (var in = new URL(jar, "META-INF/MANIFEST.MF").openStream()) {
      return new Manifest(in);
    }
  }
}
