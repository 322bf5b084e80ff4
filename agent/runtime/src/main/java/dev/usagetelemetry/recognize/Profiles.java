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
import java.util.HashSet;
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
 * The profiles for this JVM. A built-in profile is parsed only when the indexes do not suffice. The
 * operator's profiles are read at once, to report mistakes, and replace built-in profiles with the
 * same id.
 */
public final class Profiles {

  private static final String INDEX = "/profiles.index";
  private static final String HEADERS = "/profiles.heads";
  private static final String HISTORY = "/fields.history";

  /**
   * The folder in which a vendor's jar has an empty file for each profile that the vendor added.
   */
  public static final String ADDED = "/added/";

  private final HookIndex index;
  private final Map<String, Profile> operators;
  private final List<LogText> notes;

  /** The setting {@code version}, reported for a product that states no version itself. */
  private final Optional<String> version;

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
   * Reads the index of the built-in profiles' hooks, and the operator's profiles.
   *
   * @param given the operator's profile files, or folders of them
   */
  public static Profiles read(List<File> given) throws IOException, BadSetting {
    return read(given, Optional.empty(), Optional.empty());
  }

  /**
   * Reads the index of the built-in profiles' hooks, and the operator's profiles.
   *
   * @param named a further profile, generated for a server that only the setting {@code product}
   *     names
   * @param version the version to report for a product that states none itself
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

  public static HookIndex builtIn() throws IOException {
    try (var in = Profiles.class.getResourceAsStream(INDEX)) {
      if (in == null) {
        throw new IOException("the index of profiles is not in the jar");
      }
      return new HookIndex().read(in);
    }
  }

  /** Returns the headers of the built-in profiles, without their {@code log} declarations. */
  public static List<ProfileHeader> builtInHeaders() throws IOException {
    return ProfileHeaderLine.allWithoutLog(text(HEADERS));
  }

  /**
   * Returns a log line for each of the operator's profiles that replaces another of theirs with the
   * same id.
   */
  public List<LogText> notes() {
    return notes;
  }

  /** Returns whether the profile with this id is {@linkplain Profile#isShort short}. */
  public boolean isShort(String id) {
    return index.shortProfiles().contains(id);
  }

  public HookIndex index() {
    return index;
  }

  /**
   * Returns the ids of the profiles that are not built in: the operator's, and the one that is
   * generated for the setting {@code product}.
   */
  public Set<String> customIds() {
    return operators.keySet();
  }

  /** Returns whether the operator or the vendor has given the agent this profile. */
  public boolean isGiven(String id, List<String> brandedFor) {
    return brandedFor.contains(id) || customIds().contains(id);
  }

  /** Returns {@link #customIds}, and those of {@code brandedFor} that the vendor has written. */
  public Set<String> ownIds(List<String> brandedFor) {
    if (brandedFor.isEmpty()) {
      return customIds();
    }
    var ids = new HashSet<>(customIds());
    for (var id : brandedFor) {
      // The agent's class loader has no URLs, and its streams read from memory.
      if (Profiles.class.getResourceAsStream(ADDED.concat(id)) != null) {
        ids.add(id);
      }
    }
    return ids;
  }

  /**
   * Returns the header (name, rank and the like) of the profile with this id, if possible without
   * parsing the profile.
   *
   * @throws IOException if there is no such profile
   */
  public ProfileHeader header(String id) throws IOException {
    var known = headers.get(id);
    if (known == null) {
      known = find(id);
      headers.put(id, known);
    }
    return known;
  }

  /**
   * Returns the headers of all profiles. The built-in headers lack their {@code log} declarations.
   */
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

  /**
   * Returns whether this profile is of a library that built-in containers are built on, such as
   * Netty: the built-in profile of a container lists it among its parts.
   */
  private boolean isFoundation(String id) throws IOException {
    for (var header : operators.isEmpty() ? known() : builtInHeaders()) {
      if (header.rank() == Profile.Rank.CONTAINER && header.parts().contains(id)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a profile's start shows only that a port is open, and not which server the JVM
   * is. That holds for an unknown server, and for a library such as Netty.
   */
  boolean isGuess(ProfileHeader server) throws IOException {
    return server.rank() == Profile.Rank.UNKNOWN
        || (server.rank() == Profile.Rank.CONTAINER && isFoundation(server.id()));
  }

  private ProfileHeader find(String id) throws IOException {
    if (operators.containsKey(id)) {
      return get(id).header();
    }
    var written = ProfileHeaderLine.find(id, text(HEADERS));
    return written == null ? get(id).header() : written;
  }

  public Profile get(String id) throws IOException {
    var operators = this.operators.get(id);
    var profile = operators == null ? ProfileReader.readBuiltIn(builtInText(id)) : operators;
    return profile.withVersion(version.isPresent() ? version : releaseOf(profile));
  }

  /**
   * Returns the version that {@code brand --release} has stored in this jar for a vendor's profile.
   */
  public static Optional<String> releaseOf(Profile profile) throws IOException {
    var release = text(releaseResource(profile.id()));
    return release.isEmpty() ? Optional.empty() : Optional.of(release);
  }

  public static String releaseResource(String id) {
    return "/releases/" + id + ".version";
  }

  /**
   * Returns a profile from which to read the product's own telemetry setting. A built-in profile
   * may lack its message fields, to save parsing them.
   */
  public Profile forSwitch(String id) throws IOException {
    var own = operators.get(id);
    return own == null ? ProfileReader.readBuiltInWithoutMessage(builtInText(id)) : own;
  }

  private static String builtInText(String id) throws IOException {
    var text = text("/profiles/" + id + ".json");
    if (text.isEmpty()) {
      throw new IOException("there is no profile of this id");
    }
    return text;
  }

  public Set<String> ids() throws IOException {
    var ids = new TreeSet<>(operators.keySet());
    for (var header : known()) {
      ids.add(header.id());
    }
    return ids;
  }

  /**
   * Returns the profiles of components: libraries that may add sections to the message of the
   * product that they run in.
   */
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

  /**
   * Returns the sets of fields that earlier versions of this jar could send, one set a line; empty
   * if the jar is unreadable.
   */
  public String history() {
    try {
      return text(HISTORY);
    } catch (IOException unreadableJar) {
      return "";
    }
  }

  private static String text(String resource) throws IOException {
    try (var in = Profiles.class.getResourceAsStream(resource)) {
      return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
