package dev.usagetelemetry.recognize;

import dev.usagetelemetry.instrument.HookIndex;
import dev.usagetelemetry.instrument.HookLineWriter;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.profile.ProfileHeaderLine;
import dev.usagetelemetry.profile.ProfileReader;
import dev.usagetelemetry.settings.BadSetting;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The profiles for this JVM: the built-in ones and the operator's. Of the built-in ones, the agent
 * reads only the index of hooks until it needs a profile. It reads the operator's at once, to
 * report mistakes. They replace built-in profiles with the same id.
 */
public final class Profiles {

  private static final String INDEX = "/profiles.index";
  private static final String HEADERS = "/profiles.heads";
  private static final String HISTORY = "/fields.history";

  private final HookIndex index;
  private final Map<String, Profile> operators;
  private final List<LogText> notes;

  /** Of a product that does not state its own. */
  private final Optional<String> version;

  /** The headers that were requested so far. */
  private final Map<String, ProfileHeader> headers = new ConcurrentHashMap<>();

  private volatile @Nullable List<ProfileHeader> known;

  private Profiles(
      HookIndex index,
      Map<String, Profile> operators,
      List<LogText> notes,
      Optional<String> version) {
    this.index = index;
    this.operators = operators;
    this.notes = notes;
    this.version = version;
  }

  /**
   * Reads the index and the operator's profiles.
   *
   * @param given files, or folders in which every {@code .json} is read
   */
  public static Profiles read(List<File> given) throws IOException, BadSetting {
    return read(given, Optional.empty(), Optional.empty());
  }

  /**
   * The same, plus the profile of a server that no other profile knows.
   *
   * @param named the profile of the server that the settings name
   * @param version of a product that does not state its own
   */
  public static Profiles read(List<File> given, Optional<Profile> named, Optional<String> version)
      throws IOException, BadSetting {
    var index = builtIn();
    var operators = new LinkedHashMap<String, Profile>();
    var notes = new ArrayList<LogText>(0);
    if (!given.isEmpty()) {
      operators.putAll(OperatorsProfiles.read(given, notes));
    }
    for (var profile : operators.values()) {
      index.dropProfile(profile.id());
      for (var hook : profile.hooks()) {
        index.add(HookLineWriter.write(hook));
      }
    }
    if (named.isPresent()) {
      for (var hook : named.get().hooks()) {
        index.add(HookLineWriter.write(hook));
      }
      operators.put(named.get().id(), named.get());
    }
    return new Profiles(index, operators, notes, version);
  }

  /** The hooks of the built-in profiles. */
  public static HookIndex builtIn() throws IOException {
    try (var in = Profiles.class.getResourceAsStream(INDEX)) {
      if (in == null) {
        throw new IOException("the index of profiles is not in the jar");
      }
      return new HookIndex().read(in);
    }
  }

  /** The headers of the built-in profiles, without their ways to the log. */
  public static List<ProfileHeader> builtInHeaders() throws IOException {
    return ProfileHeaderLine.allWithoutLog(text(HEADERS));
  }

  /** What the operator should know about their profiles, a line each. */
  public List<LogText> notes() {
    return notes;
  }

  public HookIndex index() {
    return index;
  }

  /** The ids of the operator's profiles, and of a server that only the settings name. */
  public Set<String> customIds() {
    return operators.keySet();
  }

  /**
   * The header of the profile with this id. The build has written the headers of built-in profiles,
   * so that the agent need not read a profile for it, unless a vendor has replaced it.
   *
   * @throws IOException when there is no such profile
   */
  public ProfileHeader header(String id) throws IOException {
    var known = headers.get(id);
    if (known == null) {
      known = find(id);
      headers.put(id, known);
    }
    return known;
  }

  /** The headers of all profiles, to tell whose process this is. Not for their ways to the log. */
  public List<ProfileHeader> known() throws IOException {
    var all = known;
    if (all == null) {
      var read = new ArrayList<ProfileHeader>();
      for (var profile : operators.values()) {
        read.add(profile.header());
      }
      for (var header : builtInHeaders()) {
        if (!operators.containsKey(header.id())) {
          read.add(header);
        }
      }
      all = List.copyOf(read);
      known = all;
    }
    return all;
  }

  /** Whether a built-in container lists this profile as a part, even if it has been replaced. */
  boolean isFoundation(String id) throws IOException {
    for (var header : operators.isEmpty() ? known() : builtInHeaders()) {
      if (header.rank() == Profile.Rank.CONTAINER && header.parts().contains(id)) {
        return true;
      }
    }
    return false;
  }

  private ProfileHeader find(String id) throws IOException {
    if (operators.containsKey(id)) {
      return get(id).header();
    }
    var written = ProfileHeaderLine.find(id, text(HEADERS));
    return written == null ? get(id).header() : written;
  }

  /**
   * The profile of this id.
   *
   * @throws IOException if there is none, or it cannot be read
   */
  public Profile get(String id) throws IOException {
    var operators = this.operators.get(id);
    if (operators != null) {
      return operators.withVersion(version);
    }
    return ProfileReader.readBuiltIn(builtInText(id)).withVersion(version);
  }

  /** The same for reading its switch: the message may be missing. */
  public Profile forSwitch(String id) throws IOException {
    var own = operators.get(id);
    return own == null ? ProfileReader.readBuiltInForItsSwitch(builtInText(id)) : own;
  }

  private static String builtInText(String id) throws IOException {
    var text = text("/profiles/" + id + ".json");
    if (text.isEmpty()) {
      throw new IOException("there is no profile of this id");
    }
    return text;
  }

  /** The ids of all profiles. */
  public Set<String> ids() throws IOException {
    var ids = new TreeSet<>(operators.keySet());
    for (var header : known()) {
      ids.add(header.id());
    }
    return ids;
  }

  /** The profiles that may add sections to another product's message. */
  public List<Profile> components() throws IOException {
    var byId = new TreeMap<String, Profile>();
    for (var id : ProfileHeaderLine.components(text(HEADERS))) {
      if (!operators.containsKey(id)) {
        byId.put(id, get(id));
      }
    }
    for (var profile : operators.values()) {
      if (profile.rank() == Profile.Rank.COMPONENT) {
        byId.put(profile.id(), profile);
      }
    }
    return new ArrayList<>(byId.values());
  }

  /** The sets of fields that earlier versions of this jar could send, a line each. */
  public String history() {
    try {
      return text(HISTORY);
    } catch (IOException unreadableJar) {
      return "";
    }
  }

  /** A resource of the jar; empty if it is not there. */
  private static String text(String resource) throws IOException {
    try (var in = Profiles.class.getResourceAsStream(resource)) {
      return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
