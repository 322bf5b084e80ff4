package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.profile.ShownText;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The files of one version of a server: class files, properties files, and the manifest of each
 * jar. They come from folders, jars, and jars within jars as Spring Boot packs them.
 *
 * @param classes the class files by the names of their classes
 */
public record ClassPath(
    Map<String, byte[]> classes,
    Map<String, byte[]> properties,
    Map<String, JarManifest> manifests) {

  private static final String CLASS = ".class";
  private static final String PROPERTIES = ".properties";
  private static final String MANIFEST = "META-INF/MANIFEST.MF";

  /**
   * Reads all files below some places.
   *
   * @param places folders of classes, folders of jars (at any depth), or jars
   */
  static ClassPath of(List<Path> places) throws IOException {
    var path = new ClassPath(new HashMap<>(), new HashMap<>(), new HashMap<>());
    for (var place : places) {
      path.add(place);
    }
    return path;
  }

  /**
   * The jars and folders of a class path as people write it; {@code folder/*} stands for all jars
   * of a folder.
   *
   * @param remarks is told of each one that does not exist, which is skipped as {@code java} does
   * @throws Command.Failed when none exists
   */
  public static List<Path> places(String classPath, PrintWriter remarks) {
    var places = new ArrayList<Path>();
    var missing = new ArrayList<Path>();
    for (var place : classPath.split(File.pathSeparator, -1)) {
      if (!place.isEmpty()) {
        var path = Path.of(place.endsWith("*") ? place.substring(0, place.length() - 1) : place);
        if (!Files.exists(path)) {
          missing.add(path);
        } else if (Files.isDirectory(path) || Files.isRegularFile(path)) {
          places.add(path);
        } else {
          throw new Command.Failed("not a regular file or folder: " + path);
        }
      }
    }
    if (places.isEmpty() && !missing.isEmpty()) {
      throw new Command.Failed("no such file or folder: " + missing.get(0));
    }
    for (var path : missing) {
      remarks.println("Skipped, since it does not exist: " + ShownText.printable(path.toString()));
    }
    return places;
  }

  /** The manifest of the jar that one of these classes is in. */
  public JarManifest manifestOf(String className) {
    return manifests.getOrDefault(className, new JarManifest(null));
  }

  /** The entries of a properties file; empty if there is no such file. */
  public Optional<Properties> properties(String path) {
    var content = properties.get(path);
    if (content == null) {
      return Optional.empty();
    }
    var entries = new Properties();
    try {
      entries.load(new ByteArrayInputStream(content));
    } catch (IOException | IllegalArgumentException malformed) {
      // The server would also read only the entries before the error.
    }
    return Optional.of(entries);
  }

  private void add(Path place) throws IOException {
    if (Files.isDirectory(place)) {
      // A link to a folder would be walked as one file.
      var folder = place.toRealPath();
      try (var inside = Files.walk(folder)) {
        for (var file : inside.filter(Files::isRegularFile).toList()) {
          var name = folder.relativize(file).toString().replace('\\', '/');
          if (isRead(name)) {
            add(name, Files.readAllBytes(file), new JarManifest(null));
          } else if (isArchive(name)) {
            addArchive(file);
          }
        }
      }
    } else {
      addArchive(place);
    }
  }

  private static boolean isArchive(String name) {
    return name.endsWith(".jar") || name.endsWith(".war");
  }

  private static boolean isRead(String name) {
    return name.endsWith(CLASS) || name.endsWith(PROPERTIES);
  }

  /**
   * Reads a jar from its end, as the JVM does: an executable one begins with a shell script. Like
   * the JVM, skips a file that is no jar.
   */
  private void addArchive(Path jar) throws IOException {
    var attributes = new Attributes();
    try (var zip = new ZipFile(jar.toFile())) {
      for (var entry : Collections.list(zip.entries())) {
        try (var in = zip.getInputStream(entry)) {
          add(entry.getName(), in, attributes);
        }
      }
    } catch (ZipException noJar) {
      // The class that somebody misses is named later.
    }
  }

  private void addNested(InputStream jar) throws IOException {
    var attributes = new Attributes();
    var zip = new ZipInputStream(jar);
    for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
      add(entry.getName(), zip, attributes);
    }
  }

  /**
   * Adds an entry of a jar.
   *
   * @param attributes of the jar's manifest, which is one of its entries
   */
  private void add(String name, InputStream content, Attributes attributes) throws IOException {
    if (name.equals(MANIFEST)) {
      attributes.putAll(new Manifest(content).getMainAttributes());
    } else if (isRead(name)) {
      add(name, content.readAllBytes(), new JarManifest(attributes));
    } else if (isArchive(name)) {
      addNested(content);
    }
  }

  /** The first file of a name counts, as in a running server. Skips versions for newer JDKs. */
  private void add(String file, byte[] content, JarManifest manifest) {
    var path = file.replaceFirst("^(BOOT-INF|WEB-INF)/classes/", "");
    if (path.endsWith(PROPERTIES)) {
      properties.putIfAbsent(path, content);
    } else if (!path.startsWith("META-INF/")) {
      var name = path.substring(0, path.length() - CLASS.length()).replace('/', '.');
      if (classes.putIfAbsent(name, content) == null) {
        manifests.put(name, manifest);
      }
    }
  }

  /**
   * The manifest of the jar that a class is in.
   *
   * @param attributes null for a class that is not in a jar: its future jar may have any attribute
   */
  public record JarManifest(@Nullable Attributes attributes) {

    private static final List<String> NAMES =
        List.of("Implementation-Title", "Bundle-Name", "Specification-Title");

    /**
     * The jar's name; empty if the class is not in a jar, or the jar has no name meant for people.
     */
    public Optional<String> title() {
      return attributes == null
          ? Optional.empty()
          : NAMES.stream().map(attributes::getValue).filter(JarManifest::isForPeople).findFirst();
    }

    /** Whether it has an entry. For a class that is not in a jar yet, the answer is yes. */
    public boolean mayHave(String entry) {
      return attributes == null || attributes.getValue(entry) != null;
    }

    /** Maven may write the name of an artifact, or a variable that nobody has filled in. */
    private static boolean isForPeople(@Nullable String title) {
      return title != null && title.matches("[A-Z][A-Za-z0-9 .:_-]{1,39}");
    }
  }
}
