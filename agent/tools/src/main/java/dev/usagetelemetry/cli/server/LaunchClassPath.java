package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.cli.classfile.ExecutableJar;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the jars and folders from which a server's JVM loads its classes, so that a profile's
 * {@code subtypes of ...} and {@code methods with ...} can be expanded.
 */
final class LaunchClassPath {

  private static final Set<String> PATH_OPTIONS =
      Set.of("-cp", "-classpath", "--class-path", "-p", "--module-path");

  private LaunchClassPath() {}

  /**
   * Returns the existing jars and folders that the arguments of {@code java} name, or else those in
   * {@code CLASSPATH}, plus those in their manifests' {@code Class-Path}.
   *
   * @param directory the JVM's working directory
   */
  static List<Path> named(List<String> arguments, Map<String, String> variables, Path directory) {
    var words = arguments.stream().flatMap(word -> expanded(word, directory)).toList();
    var places = new LinkedHashSet<Path>();
    for (var i = 0; i + 1 < words.size(); i++) {
      if (PATH_OPTIONS.contains(words.get(i))) {
        places.addAll(entriesOf(words.get(i + 1), directory));
      } else if (words.get(i).equals("-jar")) {
        places.addAll(entriesOf(words.get(i + 1), directory));
        break;
      }
    }
    if (places.isEmpty()) {
      places.addAll(entriesOf(variables.getOrDefault("CLASSPATH", ""), directory));
    }
    List.copyOf(places).forEach(jar -> places.addAll(ExecutableJar.classPathOf(jar)));
    return places.stream().filter(Files::exists).toList();
  }

  /**
   * Returns the class path of a running JVM, as far as {@code /proc} shows it. A launcher such as
   * Tomcat's loads jars that no argument names, and opens them only when needed. So if such a jar
   * is open, all jars in its folder are included.
   */
  static List<Path> of(ProcessFiles jvm) {
    try {
      var directory = jvm.path("cwd").toRealPath();
      var named = named(jvm.commandLine(), jvm.variables().orElse(Map.of()), directory);
      var jdk = jvm.path("exe").toRealPath().resolve("../..").normalize();
      var places = new LinkedHashSet<>(named);
      for (var descriptor : filesIn(jvm.path("fd"))) {
        var file = Files.readSymbolicLink(descriptor);
        if (isJar(file) && !file.startsWith(jdk) && named.stream().noneMatch(file::startsWith)) {
          filesIn(file.resolveSibling(".").normalize()).stream()
              .filter(LaunchClassPath::isJar)
              .forEach(places::add);
        }
      }
      return List.copyOf(places);
    } catch (IOException goneOrNotShown) {
      return List.of();
    }
  }

  /**
   * Replaces an {@code @file} argument with the arguments in that file, and splits {@code
   * --option=value} into two arguments.
   */
  private static Stream<String> expanded(String word, Path directory) {
    var words = List.of(word);
    if (word.startsWith("@")) {
      try {
        words = StartedJvm.words(Files.readString(directory.resolve(word.substring(1))));
      } catch (IOException | InvalidPathException noArgumentFile) {
        // The file cannot be read, so take this for an ordinary argument that begins with "@".
      }
    }
    return words.stream()
        .flatMap(each -> each.startsWith("--") ? Stream.of(each.split("=", 2)) : Stream.of(each));
  }

  private static List<Path> entriesOf(String classPath, Path directory) {
    var entries = new ArrayList<Path>();
    for (var entry : classPath.split(File.pathSeparator, -1)) {
      try {
        if (!entry.isEmpty()) {
          entries.add(directory.resolve(entry.replaceFirst("\\*$", "")).normalize());
        }
      } catch (InvalidPathException noPath) {
        // This is not a path, so the option probably belongs to the program and not to java.
      }
    }
    return entries;
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (var files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }

  private static boolean isJar(Path file) {
    return file.toString().endsWith(".jar");
  }
}
