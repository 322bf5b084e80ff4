package dev.usagetelemetry.it.process;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Compiles {@linkplain Built#source sources} for the class path of a server. */
public final class ClientSources {

  private ClientSources() {}

  /**
   * Compiles a file.
   *
   * @param classPath annotation processors are found only without a wildcard
   * @param source such as {@code trino/TrinoMain.java}
   * @param to the folder for its classes, created if necessary
   */
  public static Path compile(Path jdk, String classPath, String source, Path to)
      throws IOException {
    return compile(jdk, classPath, List.of(source), to);
  }

  /** The same for several files. */
  public static Path compile(Path jdk, String classPath, List<String> sources, Path to)
      throws IOException {
    var files = sources.stream().map(source -> Built.source(source).toString());
    var classes = Files.createDirectories(to);
    new JavaCommand(classes)
        .program(
            jdk.resolve("bin/javac"),
            "-g", // Maven and Gradle write the table of local variables too.
            "-d",
            classes.toString(),
            "-cp",
            classPath,
            // Newer JDKs look for annotation processors only where they are told to.
            "-processorpath",
            classPath)
        .argument(files.toArray(String[]::new))
        .succeed();
    return classes;
  }
}
