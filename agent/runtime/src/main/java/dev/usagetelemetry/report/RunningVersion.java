package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Library;
import dev.usagetelemetry.model.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The exact version of a server, a component or a library, even if messages are coarse.
 *
 * @param id of its profile, or the key of a library
 * @param name as its profile has it
 * @param version the mask if it could not be read
 * @param packages their URLs, as its profile has them
 */
public record RunningVersion(String id, String name, String version, List<String> packages) {

  static RunningVersion of(Profile profile, Value.Version version) {
    return new RunningVersion(profile.id(), profile.product(), version.text(), profile.packages());
  }

  /** The libraries that run, or may run: only a list that was read can say that one does not. */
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
      var text = Value.Version.orMask(version).text();
      running.add(new RunningVersion(library.key(), library.name(), text, library.packages()));
    }
    return running;
  }

  /** Its name with its version, for people. */
  public String describe() {
    return name
        + (version.equals(Value.Version.MASK.text()) ? " (version unknown)" : " " + version);
  }
}
