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
 * @param text the profile's JSON after the expansion of phrases such as {@code subtypes of ...}
 * @param written the JSON as its author wrote it, with line numbers
 * @param notes why methods were left out of an expansion, or may be counted twice
 */
public record NamedProfile(
    Profile profile, String text, Jsonc written, List<String> notes, boolean isBuiltIn) {

  /** The size limit of a profile file, far above that of any built-in profile (under 25 KiB). */
  private static final int MAX_FILE_BYTES = 1024 * 1024;

  /**
   * Reads the profile with this built-in id or file name.
   *
   * @throws Command.Failed if there is no such profile, or it is invalid
   */
  public static Profile read(String name) {
    return of(name).profile();
  }

  public static NamedProfile of(String name) {
    return of(name, List.of());
  }

  /**
   * Reads the profile with this built-in id or file name, and expands phrases such as {@code
   * subtypes of ...} into lists.
   *
   * @param versions the jars and folders of each version of the server; nothing is expanded without
   *     any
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
   * Returns whether the profile in this file uses {@code subtypes of ...} or {@code methods with
   * ...}, which need the server's classes to be expanded.
   */
  public static boolean asksForLists(String file) {
    var isAsked = new AtomicBoolean();
    var maker =
        new ListMaker(() -> {
          isAsked.set(true);
          return List.of();
        });
    try {
      maker.withLists(JsoncReader.read(inFile(file)));
    } catch (ProfileException | Command.Failed reportedWhenItIsRead) {
      // An invalid or unreadable profile is reported later, when it is read for use.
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
   * Returns the end of the error about an unknown profile: a similar built-in id, or else all of
   * them. It is empty if the name does not look like an id.
   */
  private static String hint(String name) {
    return name.matches("[a-z0-9-]+") ? NearestKey.hint(name, BuiltIn.ids()) : "";
  }
}
