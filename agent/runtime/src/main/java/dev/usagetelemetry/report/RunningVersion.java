package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Library;
import dev.usagetelemetry.model.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The exact version of a server, a component or a library, against which advisories are matched
 * even if messages are coarse.
 *
 * @param id the id of its profile, or the key of a library
 * @param version {@code 0.0.0} if it could not be read
 * @param packages its package URLs from the profile
 */
public record RunningVersion(String id, String name, String version, List<String> packages) {

  static RunningVersion of(Profile profile, Value.Version version) {
    return new RunningVersion(profile.id(), profile.product(), version.text(), profile.packages());
  }

  /**
   * Looks up each library's version in the parts of a message; {@code 0.0.0} if it is unknown. A
   * library is left out only if its list of versions was read and lacks it.
   */
  static List<RunningVersion> ofLibraries(List<Library> libraries, Map<String, MessagePart> parts) {
    var running = new ArrayList<RunningVersion>();
    for (var library : libraries) {
      var path = library.key().split("\\.", 2);
      var name = path[path.length - 1];
      @Nullable MessagePart version = parts.get(path[0]);
      if (version instanceof MessagePart.Section section) {
        version = section.fields().get(name);
      } else if (version instanceof MessagePart.Versions list) {
        version = list.versions().get(name);
        if (version == null) {
          continue;
        }
      }
      var text = Value.Version.orUnknown(version).text();
      running.add(new RunningVersion(library.key(), library.name(), text, library.packages()));
    }
    return running;
  }

  /** Returns whether the version is known, and is not this one. */
  public boolean differsFrom(String other) {
    return !version.equals(Value.Version.UNKNOWN.text()) && !version.equals(other);
  }

  public String describe() {
    return name
        + (version.equals(Value.Version.UNKNOWN.text()) ? " (version unknown)" : " " + version);
  }
}
