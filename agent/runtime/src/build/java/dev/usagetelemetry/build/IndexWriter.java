package dev.usagetelemetry.build;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.instrument.HookIndex;
import dev.usagetelemetry.instrument.HookLineWriter;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.ProfileException;
import dev.usagetelemetry.profile.ProfileHeaderWriter;
import dev.usagetelemetry.profile.ProfileReader;
import dev.usagetelemetry.settings.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * A build step that copies the built-in profiles from the folder {@code servers} into the runtime.
 * It reads every profile, so that a bad profile fails the build, and writes an index of their
 * hooks, so that premain reads no profile.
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

        /** The classes that reveal a server without a profile, each after a comma. */
        static final String LISTENERS = ",%s";

        /** The packages and classes that products start from, each after a comma. */
        static final String OWN_CODE = ",%s";

        /** The system properties of hosts that forbid agents, with commas between them. */
        static final String SANDBOXES = "%s";

        private HookedClasses() {}
      }
      """;

  private IndexWriter() {}

  /**
   * Writes the folder {@code profiles}, its indexes, the lists that are joined from the servers'
   * folders, and the source of a class in {@code entry} with the names of all hooked classes and of
   * all settings.
   *
   * @param arguments the folder of the servers, the folder of compiled classes and resources, and
   *     the folder for generated sources
   */
  public static void main(String[] arguments) throws IOException {
    var classes = Path.of(arguments[1]);
    var hooks = new ArrayList<String>();
    var headers = new ArrayList<String>();
    var released = new ArrayList<String>();
    var getters = new ArrayList<String>();
    var ownCode = new ArrayList<String>();
    var listeners = new TreeSet<String>();
    var sandboxes = new ArrayList<Profile.Sandbox>();
    // Delete the old profiles, since a server may have been removed since the last build.
    for (var old : children(Files.createDirectories(classes.resolve("profiles")))) {
      Files.delete(old);
    }
    for (var folder : children(Path.of(arguments[0]))) {
      if (Files.isDirectory(folder)) {
        var text = Files.readString(folder.resolve("profile.json"));
        var profile = profile(text, folder.getFileName().toString());
        write(classes.resolve("profiles/" + profile.id() + ".json"), text);
        profile.hooks().forEach(hook -> hooks.add(HookLineWriter.write(hook)));
        headers.add(ProfileHeaderWriter.write(profile.header()));
        lines(folder.resolve("released-fields.txt"))
            .forEach(set -> released.add(profile.id() + "\t" + set));
        ownCode.addAll(profile.header().ownCode());
        if (profile.id().equals(HookIndex.UNKNOWN_SERVER)) {
          profile.hooks().forEach(hook -> listeners.add(hook.className().replace('.', '/')));
        }
        profile.sandbox().ifPresent(sandboxes::add);
        getters.addAll(lines(folder.resolve("getters.txt")));
      }
    }
    write(classes.resolve("profiles.index"), hooks);
    write(classes.resolve("profiles.heads"), headers);
    write(classes.resolve("dev/usagetelemetry/report/released-fields.txt"), released);
    write(classes.resolve("documents/getters.txt"), getters);
    write(
        classes.resolve("documents/sandboxes.txt"),
        sandboxes.stream().map(each -> each.property() + "\t" + each.reason()).toList());
    write(
        Path.of(arguments[2], "dev/usagetelemetry/entry/HookedClasses.java"),
        HOOKED_CLASSES.formatted(
            HookLineWriter.classNames(hooks),
            String.join(",", Key.all()),
            String.join(",", listeners),
            String.join(",", ownCode),
            sandboxes.stream().map(Profile.Sandbox::property).collect(joining(","))));
  }

  private static Profile profile(String text, String id) throws IOException {
    var file = "servers/" + id + "/profile.json";
    try {
      var profile = ProfileReader.read(text);
      if (!profile.id().equals(id)) {
        throw new IOException(file + " has the id " + profile.id() + ", not that of its folder");
      }
      return profile;
    } catch (ProfileException problem) {
      throw new IOException(problem.messageIn(file), problem);
    }
  }

  /** Lists a folder sorted by name, so that every system builds the same bytes. */
  private static List<Path> children(Path folder) throws IOException {
    try (var children = Files.list(folder)) {
      return children.sorted(comparing(child -> child.getFileName().toString())).toList();
    }
  }

  /** Returns the lines of a list without its comments; none if there is no such file. */
  private static List<String> lines(Path file) throws IOException {
    return Files.exists(file)
        ? Files.readAllLines(file).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList()
        : List.of();
  }

  private static void write(Path file, List<String> lines) throws IOException {
    write(file, String.join("\n", lines) + "\n");
  }

  /**
   * Writes a file unless it already has this text, since a rewritten file triggers a recompilation.
   */
  private static void write(Path file, String text) throws IOException {
    if (!Files.exists(file) || !Files.readString(file).equals(text)) {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    }
  }
}
