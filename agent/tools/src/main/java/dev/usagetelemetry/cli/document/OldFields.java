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

/**
 * Finds the fields that an older jar or an older profile file could send. It runs the old jar to
 * ask, since only that jar knows how it reads its profiles.
 */
public final class OldFields {

  /** The file in a jar with the field sets of earlier jars. */
  public static final String HISTORY = "agent/fields.history";

  private static final Pattern PROFILE = Pattern.compile("agent/profiles/[^/]+\\.json");

  private OldFields() {}

  /**
   * Reads them.
   *
   * @param id of the profile, if the file is a jar
   */
  static FieldSet in(File file, String id) {
    if (!file.getName().endsWith(".jar")) {
      return exact(NamedProfile.read(file.getPath()), BuiltIn.includedComponents());
    }
    return FieldSet.of(line(file, id));
  }

  /**
   * The keys that components add without a vendor's asking, if this jar or the old one is a
   * vendor's. The stock jar has them, and vendors' jars had them up to 1.0.0-rc.2, so they come and
   * go although the vendor has changed nothing.
   */
  static Set<String> unasked(File old, Profile profile) throws IOException {
    var named = new ArrayList<>(BuiltIn.named());
    named.addAll(namedIn(old));
    var others = new ArrayList<>(BuiltIn.components());
    others.removeIf(component -> Brand.includes(named, component.id()));
    var keys = new HashSet<>(exact(profile, others).fields().keySet());
    keys.removeAll(exact(profile, List.of()).fields().keySet());
    // The profile itself may have had it.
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

  /** The settings that are baked into a jar. */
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
   * The field sets of a jar and of those before it, since an opt-in may name an older set.
   *
   * @param own the {@link #line} of each of its products
   */
  public static String history(File file, Collection<String> own) throws IOException {
    var lines = new StringBuilder(text(file, HISTORY));
    for (var line : own) {
      lines.append(line).append('\n');
    }
    return lines.toString();
  }

  /** A file in a jar; empty if the jar does not have it. */
  static String text(File file, String name) throws IOException {
    try (var jar = new JarFile(file, false)) {
      var entry = jar.getEntry(name);
      return entry == null ? "" : new String(jar.getInputStream(entry).readAllBytes(), UTF_8);
    }
  }

  /** The fields that a jar may send for a product, as a line of the history. */
  public static String line(File jar, String id) {
    return dictionary(jar, id, "fields").orElseGet(() -> ofProfilesIn(jar, id).line());
  }

  /** What a jar's own command prints; empty if it does not know the profile or the format. */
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

  /** The first jars did not list their fields, but have their profiles as plain files. */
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
