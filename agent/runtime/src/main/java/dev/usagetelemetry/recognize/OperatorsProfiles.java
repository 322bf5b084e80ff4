package dev.usagetelemetry.recognize;

import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.file.UnusableFile;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.ProfileException;
import dev.usagetelemetry.profile.ProfileReader;
import dev.usagetelemetry.profile.ShownText;
import dev.usagetelemetry.settings.BadSetting;
import java.io.File;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads an operator's profiles in premain, so that mistakes are reported at once. */
public final class OperatorsProfiles {

  /** The size limit for a profile file. The largest built-in profile has about 23 KiB. */
  private static final int MAX_FILE_BYTES = 1024 * 1024;

  private OperatorsProfiles() {}

  /**
   * Reads the operator's profiles, and returns them by id.
   *
   * @param given profile files, or folders of them
   * @param replaced receives a log line for each profile that a later one with the same id replaces
   * @throws BadSetting on the first profile that cannot be used
   */
  static Map<String, Profile> read(List<File> given, List<LogText> replaced) throws BadSetting {
    var profiles = new LinkedHashMap<String, Profile>();
    for (var file : files(given)) {
      var profile = read(file);
      if (profiles.put(profile.id(), profile) != null) {
        replaced.add(
            LogLine.PROFILE_REPEATED.with(ShownText.printable(file.getName()), profile.id()));
      }
    }
    return profiles;
  }

  /** Returns the given files, with each folder replaced by the profile files in it. */
  public static List<File> files(List<File> given) throws BadSetting {
    var files = new ArrayList<File>();
    for (var file : given) {
      var inside = file.listFiles();
      if (inside == null && file.isDirectory()) {
        throw BadSetting.ofProfile("folder: cannot be listed by this user");
      } else if (inside == null) {
        files.add(file);
      } else {
        Arrays.sort(inside);
        for (var each : inside) {
          if (isProfile(each.getName())) {
            files.add(each);
          }
        }
        if (inside.length > 0 && files.isEmpty()) {
          throw BadSetting.ofProfile("folder: has no file that ends with .json or .jsonc");
        }
      }
    }
    return files;
  }

  /**
   * Returns whether a file name is that of a profile: JSON, but no schema for editors and no hidden
   * file.
   */
  private static boolean isProfile(String name) {
    var lower = name.toLowerCase(Locale.ROOT);
    return (lower.endsWith(".json") || lower.endsWith(".jsonc"))
        && !lower.endsWith(".schema.json")
        && !lower.startsWith(".");
  }

  private static Profile read(File file) throws BadSetting {
    try {
      return ProfileReader.read(NamedFile.text(file, MAX_FILE_BYTES));
    } catch (ProfileException problem) {
      throw BadSetting.ofProfile(problem.messageIn(file.getName()));
    } catch (UnusableFile problem) {
      throw BadSetting.ofProfile(file.getName() + ": " + problem.problem());
    }
  }
}
