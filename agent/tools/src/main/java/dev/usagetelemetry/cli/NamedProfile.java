package dev.usagetelemetry.cli;

import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.Presence;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.NearestKey;
import dev.usagetelemetry.profile.ProfileException;
import dev.usagetelemetry.profile.ProfileReader;
import java.io.File;

/**
 * A profile that the user has named, by the id of a built-in one or as a file.
 *
 * @param text its JSON
 */
public record NamedProfile(Profile profile, String text, boolean isBuiltIn) {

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
    var builtIn = OwnJar.text("/profiles/" + name + ".json");
    var text = builtIn == null ? inFile(name) : builtIn;
    try {
      return new NamedProfile(ProfileReader.read(text), text, builtIn != null);
    } catch (ProfileException problem) {
      throw new Command.Failed(problem.messageIn(name), problem);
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
