package dev.usagetelemetry.profile;

import dev.usagetelemetry.instrument.HookLine;
import dev.usagetelemetry.settings.Key;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;

/**
 * Build step that reads every built-in profile, so that a bad one fails the build, and writes an
 * index of their hooks, so that premain reads no profile. This class is not in the jar.
 */
public final class IndexWriter {

  private static final String HOOKED_CLASSES =
      """
      package dev.usagetelemetry.entry;

      /** Written by the build: the classes that the built-in profiles hook, and the settings. */
      final class HookedClasses {

        /** Internal names, each after a blank. */
        static final String NAMES = "%s";

        /** The keys of the settings, each after a comma. */
        static final String SETTINGS = ",%s";

        private HookedClasses() {}
      }
      """;

  private IndexWriter() {}

  /**
   * Writes {@code profiles.index} and {@code profiles.heads} beside the folder {@code profiles},
   * and the source of a class in {@code entry} with the names of all hooked classes and of all
   * settings.
   *
   * @param arguments the folder of compiled classes and resources, and the folder for generated
   *     sources
   */
  public static void main(String[] arguments) throws IOException {
    var profiles =
        new File(arguments[0], "profiles").listFiles((in, name) -> name.endsWith(".json"));
    if (profiles == null) {
      throw new IOException("there are no built-in profiles");
    }
    Arrays.sort(profiles);
    var lines = new ArrayList<String>();
    var heads = new ArrayList<String>();
    for (var file : profiles) {
      try {
        var profile = ProfileReader.read(Files.readString(file.toPath()));
        if (!file.getName().equals(profile.id() + ".json")) {
          throw new IOException(file.getName() + " holds the profile " + profile.id());
        }
        profile.hooks().forEach(hook -> lines.add(HookLine.write(hook)));
        heads.add(HeadLine.write(profile.head()));
      } catch (ProfileException problem) {
        throw new IOException(problem.messageIn(file.getName()), problem);
      }
    }
    var classes = Path.of(arguments[0]);
    write(classes.resolve("profiles.index"), String.join("\n", lines) + "\n");
    write(classes.resolve("profiles.heads"), String.join("\n", heads) + "\n");
    write(
        Path.of(arguments[1], "dev/usagetelemetry/entry/HookedClasses.java"),
        HOOKED_CLASSES.formatted(HookLine.classNames(lines), String.join(",", Key.all())));
  }

  /** Keeps a file that already has this text, since a new one triggers a recompilation. */
  private static void write(Path file, String text) throws IOException {
    if (!Files.exists(file) || !Files.readString(file).equals(text)) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    }
  }
}
