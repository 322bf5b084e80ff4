package dev.usagetelemetry.cli;

import dev.usagetelemetry.cli.classfile.ClassFiles;
import dev.usagetelemetry.cli.list.JsoncText;
import dev.usagetelemetry.cli.list.ListMaker;
import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.Presence;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.Jsonc;
import dev.usagetelemetry.profile.JsoncReader;
import dev.usagetelemetry.profile.NearestKey;
import dev.usagetelemetry.profile.ProfileException;
import dev.usagetelemetry.profile.ProfileReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A profile that the user has named on the command line, by a built-in id or as a file.
 *
 * @param text the profile's JSON, with its lists of subtypes and methods expanded
 * @param written the profile's JSON as its author wrote it, with line numbers
 * @param notes the entries that were left out of the expanded lists, and why
 */
public record NamedProfile(
    Profile profile, String text, Jsonc written, List<String> notes, boolean isBuiltIn) {

  /** The largest profile that is read. The largest built-in profile has 13 KiB. */
  private static final int MAX_FILE_BYTES = 1024 * 1024;

  /**
   * Reads the profile with this built-in id or file name.
   *
   * @throws Command.Failed if there is no such profile, or it is invalid
   */
  public static Profile read(String name) {
    return of(name).profile();
  }

  /**
   * Reads the profile with this built-in id or file name, and keeps its JSON too.
   *
   * @throws Command.Failed if there is no such profile, or it is invalid
   */
  public static NamedProfile of(String name) {
    return of(name, List.of());
  }

  /**
   * Reads a profile, and expands its lists of subtypes and methods from the server's classes.
   *
   * @param versions the jars and folders of each version of the server
   */
  public static NamedProfile of(String name, Collection<List<Path>> versions) {
    var builtIn = OwnJar.text("/profiles/" + name + ".json");
    var text = builtIn == null ? inFile(name) : builtIn;
    try {
      var written = JsoncReader.read(text);
      var maker = new ListMaker(() -> versions.stream().map(NamedProfile::classesIn).toList());
      var whole = maker.withLists(written);
      return new NamedProfile(
          ProfileReader.read(whole),
          whole.equals(written) ? text : JsoncText.of(whole),
          written,
          maker.notes(),
          builtIn != null);
    } catch (ProfileException problem) {
      throw new Command.Failed(problem.messageIn(name), problem);
    }
  }

  /**
   * Returns whether the profile in this file has a list of subtypes or methods, which can be
   * expanded only with the server's classes.
   */
  public static boolean asksForLists(String file) {
    var isAsked = new AtomicBoolean();
    var maker =
        new ListMaker(
            () -> {
              isAsked.set(true);
              return List.of();
            });
    try {
      maker.withLists(JsoncReader.read(inFile(file)));
    } catch (ProfileException | Command.Failed reportedWhenItIsRead) {
      // The mistake is reported when the profile is read. Until then, the part before it decides.
    }
    return isAsked.get();
  }

  private static ClassFiles classesIn(List<Path> places) {
    try {
      return ClassFiles.in(places);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static String inFile(String name) {
    var file = new File(name);
    try {
      return NamedFile.text(file, MAX_FILE_BYTES);
    } catch (UnusableFile unusable) {
      throw new Command.Failed(
          Presence.of(file) == Presence.NOT_THERE
              ? "no built-in profile or file is named " + name + hint(name)
              : "the profile " + name + " " + unusable.problem(),
          unusable);
    }
  }

  /**
   * Returns a hint with a similar built-in id, or else with all of them; an empty string if the
   * name does not look like an id.
   */
  private static String hint(String name) {
    return name.matches("[a-z0-9-]+") ? NearestKey.hint(name, BuiltIn.ids()) : "";
  }
}
