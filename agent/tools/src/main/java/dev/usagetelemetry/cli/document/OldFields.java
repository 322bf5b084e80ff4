package dev.usagetelemetry.cli.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.profile.ProfileException;
import dev.usagetelemetry.profile.ProfileReader;
import dev.usagetelemetry.report.FieldSet;
import dev.usagetelemetry.settings.Brand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the fields that an older jar or an older profile file could send. For a jar, it runs that
 * jar's own {@code dictionary} command, because only that release knows how it reads its profiles.
 */
public final class OldFields {

  /** The jar entry that lists the field sets of earlier releases, one in each line. */
  public static final String HISTORY = "agent/fields.history";

  private static final Pattern PROFILE = Pattern.compile("agent/profiles/[^/]+\\.json");

  private OldFields() {}

  /**
   * Returns the fields of an older jar or profile file.
   *
   * @param id the profile's id, which is needed only for a jar
   */
  static FieldSet in(File file, String id) {
    if (!file.getName().endsWith(".jar")) {
      return exact(NamedProfile.read(file.getPath()), BuiltIn.includedComponents());
    }
    return FieldSet.of(line(file, id));
  }

  /**
   * Returns the message keys of the built-in library profiles that neither the old nor this jar was
   * branded for; empty if neither jar names any profile. Vendors' jars sent these keys unasked up
   * to 1.0.0-rc.2, so {@code --fail-on} ignores them.
   */
  static Set<String> unasked(File old, Profile profile) throws IOException {
    var named = new ArrayList<>(BuiltIn.named());
    named.addAll(namedIn(old));
    var others = new ArrayList<>(BuiltIn.components());
    others.removeIf(component -> Brand.includes(named, component.id()));
    var keys = new HashSet<>(exact(profile, others).fields().keySet());
    keys.removeAll(exact(profile, List.of()).fields().keySet());
    // Never exempt the field countedFor from --fail-on, because the vendor's old profile may have
    // sent it for its own counters.
    keys.remove(Profile.COUNTED_FOR);
    return keys;
  }

  private static List<String> namedIn(File file) throws IOException {
    if (!file.getName().endsWith(".jar")) {
      return List.of();
    }
    var key = Brand.PROFILES_OF_THE_BRAND;
    return Brand.productsOf(Map.of(key, brand(file).getProperty(key, "")));
  }

  static Properties brand(File file) throws IOException {
    var brand = new Properties();
    try (var jar = new JarFile(file, false)) {
      var entry = jar.getEntry("agent" + Brand.RESOURCE);
      if (entry != null) {
        brand.load(jar.getInputStream(entry));
      }
    }
    return brand;
  }

  private static FieldSet exact(Profile profile, Collection<Profile> components) {
    return FieldSet.of(profile, components, Precision.EXACT, Ids.PERIOD);
  }

  /**
   * Returns the field sets of all earlier releases, one in each line: the old jar's history,
   * followed by that jar's {@code own} sets. An operator's opt-in may name such an older set.
   */
  public static String history(File file, Collection<String> own) throws IOException {
    return text(file, HISTORY)
        + own.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  static String text(File file, String name) throws IOException {
    try (var jar = new JarFile(file, false)) {
      var entry = jar.getEntry(name);
      return entry == null ? "" : new String(jar.getInputStream(entry).readAllBytes(), UTF_8);
    }
  }

  /**
   * Returns the fields that a jar may send for a product, in the one-line form of {@code dictionary
   * --format fields}.
   */
  public static String line(File jar, String id) {
    return dictionary(jar, id, "fields").orElseGet(() -> ofProfilesIn(jar, id).line());
  }

  /**
   * Runs a jar's {@code dictionary} command and returns its output; empty if it exits with an
   * error, as for an unknown profile or format.
   */
  static Optional<String> dictionary(File jar, String id, String format) {
    if (!jar.isFile()) {
      throw new Command.Failed("no such jar: " + jar);
    }
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    try {
      var process =
          new ProcessBuilder(java, "-jar", jar.getPath(), "dictionary", id, "--format", format)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      var text = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
      if (process.waitFor() == 0 && !text.isEmpty()) {
        return Optional.of(text);
      }
    } catch (IOException notStarted) {
      throw new Command.Failed("cannot run \"" + java + "\"", notStarted);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  /**
   * Derives a product's fields from the profiles in a jar. This is the fallback for the earliest
   * releases, which lack {@code dictionary --format fields}.
   */
  private static FieldSet ofProfilesIn(File jar, String id) {
    try (var file = new JarFile(jar, false)) {
      var profiles = new TreeMap<String, Profile>();
      for (var entry :
          file.stream().filter(entry -> PROFILE.matcher(entry.getName()).matches()).toList()) {
        try (var in = file.getInputStream(entry)) {
          var profile = ProfileReader.read(new String(in.readAllBytes(), UTF_8));
          profiles.put(profile.id(), profile);
        }
      }
      var profile = profiles.get(id);
      if (profile != null) {
        profiles.values().removeIf(each -> each.rank() != Rank.COMPONENT);
        return exact(profile, profiles.values());
      }
    } catch (IOException | ProfileException unreadable) {
      throw new Command.Failed("the profiles in the jar " + jar + " cannot be read", unreadable);
    }
    throw new Command.Failed("the jar " + jar + " cannot list the fields of " + id);
  }
}
