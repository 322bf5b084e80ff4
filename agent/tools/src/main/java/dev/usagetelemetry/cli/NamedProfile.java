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
 * A profile that the user has named, by the id of a built-in one or as a file.
 *
 * @param text its JSON, with the lists that it asks for
 * @param written its JSON as the author has it, with the lines
 * @param notes what its lists lack
 */
public record NamedProfile(
    Profile profile, String text, Jsonc written, List<String> notes, boolean isBuiltIn) {

  /** In bytes; the longest built-in profile has 13 KiB. */
  private static final int LONGEST = 1024 * 1024;

  /**
   * Reads it.
   *
   * @throws Command.Failed when there is no such profile, or it is invalid
   */
  public static Profile read(String name) {
    return of(name).profile();
  }

  /**
   * Reads it and keeps its text.
   *
   * @throws Command.Failed when there is no such profile, or it is invalid
   */
  public static NamedProfile of(String name) {
    return of(name, List.of());
  }

  /**
   * Reads it, and makes its lists.
   *
   * @param versions the jars and folders of each version of its server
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

  /** Whether a file is a profile that asks for a list of subtypes or methods. */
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
      // The answer covers the part before the mistake.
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
      return NamedFile.text(file, LONGEST);
    } catch (UnusableFile unusable) {
      throw new Command.Failed(
          Presence.of(file) == Presence.NOT_THERE
              ? "no built-in profile or file is named " + name + hint(name)
              : "the profile " + name + " " + unusable.problem(),
          unusable);
    }
  }

  /** Suggests a built-in id, but only if the name looks like an id and not like a file. */
  private static String hint(String name) {
    return name.matches("[a-z0-9-]+") ? NearestKey.hint(name, BuiltIn.ids()) : "";
  }
}
