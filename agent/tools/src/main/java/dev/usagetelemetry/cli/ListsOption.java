package dev.usagetelemetry.cli;

import dev.usagetelemetry.cli.classfile.ClassPath;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The {@code --classpath} option of commands that need the server's classes mainly to expand a
 * profile's lists, such as {@code subtypes of com.example.Command}.
 */
public final class ListsOption {

  @Option(
      names = "--classpath",
      paramLabel = "JARS",
      description =
          "Your server's jars and folders, if a profile asks for a list of subtypes or methods.")
  private @Nullable String classPath;

  private List<Path> places = List.of();

  /** Returns the jars and folders of {@code --classpath}, once a profile has been read. */
  public List<Path> places() {
    return places;
  }

  /**
   * Reads the profile with this built-in id or file name. If {@code --classpath} is given, phrases
   * such as {@code subtypes of ...} are expanded into lists.
   *
   * @param remarks receives warnings about the class path and these lists
   */
  public NamedProfile read(String name, PrintWriter remarks) {
    if (classPath != null && places.isEmpty()) {
      places = ClassPath.places(classPath, remarks);
    }
    var named = NamedProfile.of(name, classPath == null ? List.of() : List.of(places));
    named.notes().forEach(note -> remarks.println(name + ": " + note));
    return named;
  }
}
