package dev.usagetelemetry.cli;

import dev.usagetelemetry.cli.classfile.ClassPath;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of the commands that need class files only to make the lists of a profile. */
public final class ListsOption {

  @Option(
      names = "--classpath",
      paramLabel = "JARS",
      description =
          "Your server's jars and folders, if a profile asks for a list of subtypes or methods.")
  private @Nullable String classPath;

  /**
   * Reads a profile with its lists.
   *
   * @param remarks is told what the class path and the lists lack
   */
  public NamedProfile read(String name, PrintWriter remarks) {
    var named =
        NamedProfile.of(
            name, classPath == null ? List.of() : List.of(ClassPath.places(classPath, remarks)));
    named.notes().forEach(note -> remarks.println(name + ": " + note));
    return named;
  }
}
