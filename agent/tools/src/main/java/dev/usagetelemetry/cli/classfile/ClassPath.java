package dev.usagetelemetry.cli.classfile;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.jar.Manifest;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * The class files, properties files and manifests of one version of a server, read from folders,
 * jars and nested jars.
 */
public final class ClassPath {

  private static final String CLASS = ".class";
  private static final String PROPERTIES = ".properties";
  private static final String MANIFEST = "META-INF/MANIFEST.MF";

  /** The endings of the files that tell a servlet container which classes to construct. */
  private static final List<String> WEB_REGISTRATIONS =
      List.of("/web.xml", "/web-fragment.xml", ".ServletContainerInitializer");

  /** A small share of the heap, because {@code check} holds several versions at once. */
  private static final long MAX_HEAP_BYTES = Runtime.getRuntime().maxMemory() / 12;

  private final FileContents classes = new FileContents(MAX_HEAP_BYTES);
  private final FileContents properties = new FileContents(MAX_HEAP_BYTES);
  private final Map<String, Jar> jarsByClass = new HashMap<>();

  /**
   * Reads the class files, properties files and manifests from these jars and folders, including
   * jars at any depth in a folder.
   */
  ClassPath(List<Path> places) throws IOException {
    for (var place : places) {
      add(place);
    }
  }

  /**
   * Splits a class path into its jars and folders. {@code folder/*} becomes the folder.
   *
   * @param remarks receives a line for each entry that does not exist, and is therefore skipped
   * @throws Command.Failed if there are entries but none exists, or if one is neither a file nor a
   *     folder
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

  FileContents classes() {
    return classes;
  }

  /** Returns the jar that a class came from, or a placeholder if it came from a folder. */
  public Jar jarOf(String className) {
    return jarsByClass.getOrDefault(className, Jar.NOT_BUILT_YET);
  }

  public Optional<Properties> properties(String path) {
    return properties.get(path).map(ClassPath::entriesOf);
  }

  private static Properties entriesOf(byte[] content) {
    var entries = new Properties();
    try {
      entries.load(new ByteArrayInputStream(content));
    } catch (IOException | IllegalArgumentException malformed) {
      // Keep the properties that were read before the malformed line.
    }
    return entries;
  }

  private void add(Path place) throws IOException {
    if (Files.isDirectory(place)) {
      // Files.walk does not follow a symbolic link to a folder, so resolve the link first.
      var folder = place.toRealPath();
      try (var inside = Files.walk(folder)) {
        for (var file : inside.filter(Files::isRegularFile).toList()) {
          var name = folder.relativize(file).toString().replace('\\', '/');
          if (isRead(name)) {
            add(name, Files.readAllBytes(file), Jar.NOT_BUILT_YET);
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
   * Adds the entries of a jar, and skips a file that is not one. {@code ZipFile} reads from the end
   * as the JVM does, which matters because an executable jar can begin with a shell script.
   */
  private void addArchive(Path file) throws IOException {
    var jar = new Jar(file.getFileName().toString(), null);
    try (var zip = new ZipFile(file.toFile())) {
      for (var entry : Collections.list(zip.entries())) {
        try (var in = zip.getInputStream(entry)) {
          add(entry.getName(), in, jar);
        }
      }
    } catch (ZipException noJar) {
      // Skip a file that is not a valid jar. Any class needed from it is reported as missing.
    }
  }

  private void addNested(String path, InputStream content, Jar outer) throws IOException {
    var jar = new Jar(path.substring(path.lastIndexOf('/') + 1), outer);
    var zip = new ZipInputStream(content);
    for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
      add(entry.getName(), zip, jar);
    }
  }

  private void add(String name, InputStream content, Jar jar) throws IOException {
    if (name.equals(MANIFEST)) {
      jar.addManifest(new Manifest(content).getMainAttributes());
    } else if (WEB_REGISTRATIONS.stream().anyMatch(name::endsWith)) {
      jar.outermost().addWebRegistrations(new String(content.readAllBytes(), UTF_8));
    } else if (isRead(name)) {
      add(name, content.readAllBytes(), jar);
    } else if (isArchive(name)) {
      addNested(name, content, jar);
    }
  }

  /**
   * Adds a class or a properties file. As in a running server, the first one of a name wins.
   * Classes below {@code META-INF/}, which are for newer JDKs, are skipped.
   */
  private void add(String file, byte[] content, Jar jar) throws IOException {
    var path = file.replaceFirst("^(BOOT-INF|WEB-INF)/classes/", "");
    if (path.endsWith(PROPERTIES)) {
      properties.add(path, content);
      if (jar.isBuilt() && path.endsWith("/pom.properties")) {
        jar.addProperties(path, entriesOf(content));
      }
    } else if (!path.startsWith("META-INF/")) {
      var name = path.substring(0, path.length() - CLASS.length()).replace('/', '.');
      classes.add(name, content);
      jarsByClass.putIfAbsent(name, jar);
    }
  }
}
