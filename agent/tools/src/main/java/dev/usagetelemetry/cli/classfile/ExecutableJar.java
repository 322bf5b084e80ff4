package dev.usagetelemetry.cli.classfile;

import dev.usagetelemetry.cli.Command;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/** Reads from a jar's manifest what {@code java -jar} would run. */
public final class ExecutableJar {

  private static final String QUARKUS = "io.quarkus.bootstrap.runner.QuarkusEntryPoint";

  private ExecutableJar() {}

  /**
   * Returns a jar's main class, which for Spring Boot is that of the application.
   *
   * @throws Command.Failed if the file is no jar, or names no such class
   */
  public static String mainClassOf(Path jar) throws IOException {
    var manifest = manifestOf(jar);
    return Stream.of("Start-Class", "Main-Class")
        .flatMap(key -> Stream.ofNullable(manifest.getValue(key)))
        .map(name -> name.strip().replace('/', '.'))
        .findFirst()
        .orElseThrow(() ->
            new Command.Failed(jar + " names no main class: name one of its classes with --class"));
  }

  /**
   * Returns a jar, and the other jars and folders that its main class runs with.
   *
   * @throws Command.Failed if the file is no jar
   */
  public static List<Path> placesOf(Path jar) throws IOException {
    var isQuarkus = QUARKUS.equals(manifestOf(jar).getValue("Main-Class"));
    var folder = jar.toRealPath().resolveSibling(".").normalize();
    if (isQuarkus) {
      // This launcher finds the application in the folders beside its jar.
      return List.of(jar, folder);
    }
    // Many jars list their own folder, for a settings file. The jars in it are not the product's.
    var others =
        classPathOf(jar.toRealPath()).stream()
            .filter(place -> Files.exists(place) && !folder.startsWith(place));
    return Stream.concat(Stream.of(jar), others).toList();
  }

  private static Attributes manifestOf(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new Command.Failed("no such jar: " + file);
    }
    try (var jar = new JarFile(file.toFile(), false)) {
      var manifest = jar.getManifest();
      return manifest == null ? new Attributes() : manifest.getMainAttributes();
    } catch (ZipException noJar) {
      throw new Command.Failed("not a jar: " + file, noJar);
    }
  }

  /** Returns the entries of a jar's {@code Class-Path}; none if the file is no jar. */
  public static List<Path> classPathOf(Path jar) {
    try (var file = new JarFile(jar.toFile())) {
      var manifest = file.getManifest();
      var entries =
          manifest == null
              ? null
              : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      return entries == null || entries.isBlank()
          ? List.of()
          : Stream.of(entries.strip().split("\\s+", -1))
              .map(entry -> jar.toUri().resolve(URI.create(entry)))
              .filter(address -> "file".equals(address.getScheme()))
              .map(Path::of)
              .toList();
    } catch (IOException | IllegalArgumentException noJar) {
      return List.of();
    }
  }
}
