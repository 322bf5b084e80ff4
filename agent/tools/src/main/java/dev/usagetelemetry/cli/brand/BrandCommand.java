package dev.usagetelemetry.cli.brand;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.ListsOption;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.cli.OwnJar;
import dev.usagetelemetry.cli.Progress;
import dev.usagetelemetry.cli.document.ManifestCommand;
import dev.usagetelemetry.cli.document.OldFields;
import dev.usagetelemetry.cli.document.Processing;
import dev.usagetelemetry.cli.document.SchemaHistory;
import dev.usagetelemetry.cli.document.VendorFacts;
import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.recognize.Profiles;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.settings.TypedKeys;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Writes a copy of the agent's jar with a vendor's settings and profiles inside, so that the
 * vendor's users have nothing to configure.
 */
@picocli.CommandLine.Command(
    name = "brand",
    description = "Writes a jar of your own, with your settings and profiles baked in.")
public final class BrandCommand extends Command {

  /**
   * The jar entry that lists the network services of a branded jar in CycloneDX format, so that
   * security scanners can read them without running the jar.
   */
  private static final String SERVICES = "META-INF/sbom/usage-telemetry.cdx.json";

  @Parameters(paramLabel = "JAR", description = "The jar to write.")
  private Path jar;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      completionCandidates = Bakeable.class,
      description = {
        "Bakes in a setting, such as product, company, endpoint, more-information or"
            + " consent=opt-in. Operators can override each setting, but they cannot turn opt-in"
            + " into opt-out. You cannot bake in choices that belong to operators."
      })
  private Map<String, String> settings = new LinkedHashMap<>();

  @Option(
      names = "--profile",
      paramLabel = "FILE|ID",
      description = {
        "Bakes in a profile: a file, which replaces a built-in profile with the same id, or the"
            + " id of a built-in one. The jar then reports only these products, and has the sections"
            + " of only these components, such as hikaricp."
      })
  private List<String> profiles = List.of();

  @Mixin private ListsOption lists;

  @Option(
      names = "--facts",
      paramLabel = "FILE",
      description = {
        "Facts about the data that only you know: who is responsible for it, what it is for, how"
            + " long you keep it. \"dictionary\" includes them in its documents."
      })
  private @Nullable File facts;

  @Option(
      names = "--since",
      paramLabel = "JAR",
      description = {
        "The jar of your last release. The schema then covers the earlier releases too. An opt-in"
            + " to their fields stays valid; new fields need a new opt-in."
      })
  private @Nullable File since;

  @Option(
      names = "--release",
      paramLabel = "VERSION",
      description = {
        "The version that the servers of this release report. The schema names it, so that a"
            + " collector knows which fields they have. Your own profile"
            + " reports it if it reads no version. A version given with --set wins."
      })
  private @Nullable String release;

  @Option(
      names = "--support-ends",
      paramLabel = "DATE",
      description = {
        "The first day without support for the release that this jar comes with, such as"
            + " 2028-06-30. The log announces it 90 days ahead, also after an opt-out."
      })
  private @Nullable String supportEnds;

  @Option(
      names = "--keystore",
      paramLabel = "FILE",
      description = "Signs the jar with a key from this keystore, using the JDK's jarsigner.")
  private @Nullable Path keystore;

  @Option(names = "--alias", paramLabel = "NAME", description = "The name of the key.")
  private @Nullable String alias;

  @Option(
      names = "--storepass-env",
      paramLabel = "VARIABLE",
      description = "The environment variable that holds the keystore password.")
  private @Nullable String storePassVariable;

  /** The ids of the profiles that this command takes from files. */
  private final Set<String> addedIds = new HashSet<>();

  /** The setting keys that a shell's tab completion offers after {@code --set}. */
  static final class Bakeable implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Key.all().stream().filter(key -> Brand.mayHold(key, "")).iterator();
    }
  }

  /**
   * Normalizes typed settings as the agent does: it corrects the case of keys, and removes quotes
   * around values.
   */
  private static Map<String, String> normalized(Map<String, String> typed) {
    var normalized = new LinkedHashMap<String, String>();
    typed.forEach((name, value) -> {
      var key = TypedKeys.named(name, Key.all().toArray(String[]::new));
      normalized.put(key == null ? name : key, Typed.text(value));
    });
    return normalized;
  }

  @Override
  public Integer call() throws BadSetting, IOException, InterruptedException {
    settings = normalized(settings);
    var signer = signer();
    requireUsable();
    requireFree();
    var brand = new TreeMap<>(Brand.read());
    brand.putAll(settings);
    if (supportEnds != null) {
      brand.put(Brand.SUPPORT_ENDS, day(supportEnds));
    }
    var added = new TreeMap<String, NamedProfile>();
    for (var name : profiles) {
      var profile = lists.read(name, err());
      if (added.put(profile.profile().id(), profile) != null) {
        throw usageError("--profile names two profiles with the id " + profile.profile().id());
      }
    }
    if (!added.isEmpty()) {
      brand.put(Brand.PROFILES_OF_THE_BRAND, String.join(",", added.keySet()));
    }
    var branded = new BrandedJar(properties(brand), Brand.namesUnknownProduct(brand));
    for (var profile : added.values()) {
      if (!profile.isBuiltIn()) {
        branded.add(profile.profile(), profile.text());
        addedIds.add(profile.profile().id());
      }
    }
    addDocuments(branded, brand, added.values());
    write(branded, signer);
    var warnings = new ArrayList<>(BrandWarnings.about(brand, added.values()));
    warnings.addAll(
        BrandWarnings.aboutRelease(release(), brand, products(added.values()), this::takesRelease));
    warnings.addAll(BrandWarnings.fromCheck(added.values(), lists.places()));
    brand.remove(Brand.PROFILES_OF_THE_BRAND);
    out().println(jar + ": " + account(brand.keySet(), added.values(), signer));
    if (!added.isEmpty()) {
      reportSilentServers(added.values());
    }
    warnings.forEach(err()::println);
    return SUCCESS;
  }

  private String release() {
    return release == null ? "" : Typed.text(release);
  }

  private String day(String typed) {
    try {
      return LocalDate.parse(Typed.text(typed)).toString();
    } catch (DateTimeParseException notADay) {
      throw usageError("--support-ends is not a date such as 2028-06-30");
    }
  }

  /**
   * Tells the vendor on standard error which products the new jar reports, if any, because {@code
   * --profile} turns off all others.
   */
  private void reportSilentServers(Collection<NamedProfile> included) {
    var reporting = products(included).stream().map(Profile::id).toList();
    if (reporting.isEmpty()) {
      err().println("brand: this jar reports nothing: a component needs a product. Add --profile.");
      return;
    }
    err()
        .printf(
            "brand: this jar reports only %s. To include a built-in product, add --profile ID.%n",
            String.join(", ", reporting));
  }

  private static List<Profile> products(Collection<NamedProfile> named) {
    return named.stream()
        .map(NamedProfile::profile)
        .filter(each -> each.rank() != Rank.COMPONENT)
        .toList();
  }

  private static List<Profile> components(Collection<NamedProfile> named) {
    return named.stream()
        .map(NamedProfile::profile)
        .filter(each -> each.rank() == Rank.COMPONENT)
        .toList();
  }

  private void addDocuments(
      BrandedJar branded, Map<String, String> brand, Collection<NamedProfile> named)
      throws BadSetting, IOException {
    var known = facts == null ? VendorFacts.ofThisJar() : VendorFacts.of(facts);
    if (!known.isEmpty()) {
      branded.add(VendorFacts.ENTRY, known.text());
    } else if (brand.containsKey("endpoint")) {
      err()
          .println(
              "brand: without --facts, the jar does not say who is responsible for the data, what"
                  + " it is for or when it is deleted.");
    }
    var processings = new ArrayList<Processing>();
    for (var product : products(named)) {
      var supplied = suppliedVersion(product, brand);
      if (takesRelease(product)) {
        branded.add("agent" + Profiles.releaseResource(product.id()), supplied.orElse(""));
      }
      processings.add(
          Processing.of(product.withVersion(supplied), components(named), brand, known));
    }
    branded.add(SERVICES, ManifestCommand.services(processings));
    var lastFields = new TreeMap<String, String>();
    if (since != null) {
      lastFields.putAll(OldFields.lines(since, products(named).stream().map(Profile::id).toList()));
      branded.add(OldFields.HISTORY, OldFields.history(since, lastFields.values()));
    }
    var version = brand.getOrDefault("version", release());
    if (version.isEmpty() && !products(named).isEmpty()) {
      err()
          .println(
              "brand: add --release with the version that your servers report, so that a collector"
                  + " knows which fields and tokens they can send.");
    }
    if (since != null || !version.isEmpty()) {
      for (var product : products(named)) {
        var reported = suppliedVersion(product, brand).orElse(version);
        branded.add(
            SchemaHistory.entry(product.id()),
            SchemaHistory.toBake(product.id(), reported, since, lastFields.get(product.id())));
      }
    }
  }

  /** Returns whether {@code --release} can back up this profile's version: it is the vendor's. */
  private boolean takesRelease(Profile product) {
    return product.rank() == Rank.PRODUCT
        && (product.isShort() || !BrandWarnings.hasOtherUseForVersion(product))
        && (addedIds.contains(product.id()) || OwnJar.text(Profiles.ADDED + product.id()) != null);
  }

  /**
   * Returns the version that {@code --release} supplies to a profile, in the form that a message
   * can have. Empty for a built-in profile, and if the setting {@code version} is baked in. Fails
   * if the profile's messages would have no version at all.
   */
  private Optional<String> suppliedVersion(Profile product, Map<String, String> brand) {
    if (release == null || !takesRelease(product) || brand.containsKey("version")) {
      return Optional.empty();
    }
    var version = VersionText.find(release());
    if (version.isEmpty() && !product.message().containsKey("version")) {
      throw usageError(
          "--release is not a version such as %s, and the profile %s reads none"
              .formatted(VersionText.exampleFor(release()), product.id()));
    }
    return version;
  }

  /** Returns a one-line summary of the jar's setting keys, profiles and signature. */
  private static String account(
      Set<String> keys, Collection<NamedProfile> profiles, @Nullable JarSigner signer) {
    var words = new ArrayList<String>();
    words.add(keys.isEmpty() ? "no settings" : "settings " + String.join(", ", keys));
    if (!profiles.isEmpty()) {
      words.add(
          "profiles "
              + profiles.stream()
                  .map(each -> each.profile().id() + (each.isBuiltIn() ? " (built in)" : ""))
                  .collect(Collectors.joining(", ")));
    }
    words.add(signer == null ? "not signed" : "signed with the key " + signer.alias());
    return String.join("; ", words);
  }

  /**
   * Writes the jar into a temporary folder and then moves it into place, so that nobody sees a
   * half-written jar and nothing is written through a symbolic link.
   */
  private void write(BrandedJar branded, @Nullable JarSigner signer)
      throws IOException, InterruptedException {
    var parent = Objects.requireNonNull(jar.toAbsolutePath().getParent());
    if (!Files.isDirectory(parent)) {
      Files.createDirectories(parent);
    }
    var folder = Files.createTempDirectory(parent, ".brand");
    var unfinished = folder.resolve("jar");
    try {
      branded.write(OwnJar.path(), unfinished);
      if (signer != null) {
        Progress.show("Signing");
        signer.sign(unfinished);
        Progress.done();
      }
      Files.move(unfinished, jar, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(unfinished);
      Files.deleteIfExists(folder);
    }
  }

  private @Nullable JarSigner signer() {
    if (keystore == null) {
      if (alias != null || storePassVariable != null) {
        throw usageError("--alias and --storepass-env need --keystore");
      }
      return null;
    }
    if (alias == null || storePassVariable == null) {
      throw usageError("--keystore needs --alias and --storepass-env");
    }
    return new JarSigner(keystore, alias, storePassVariable);
  }

  /**
   * Fails if the target is a folder, the running jar, or an existing file that {@code brand} has
   * not written, or if its parent is no folder.
   */
  private void requireFree() throws IOException {
    var folder = jar.toAbsolutePath().getParent();
    if (Files.isDirectory(jar) || folder == null) {
      throw usageError("JAR is a folder");
    }
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new Failed("not a folder: " + folder);
    }
    if (Files.exists(jar) && Files.isSameFile(jar, OwnJar.path())) {
      throw usageError("JAR is the jar that this command runs from");
    }
    if (Files.exists(jar, LinkOption.NOFOLLOW_LINKS) && !EarlierBrand.isAt(jar)) {
      throw usageError("JAR exists and was not written by brand, so it is left unchanged");
    }
  }

  /**
   * Fails if none of {@code --set}, {@code --profile} and {@code --support-ends} is given, or if a
   * setting is invalid or not allowed for a vendor.
   */
  private void requireUsable() {
    if (settings.isEmpty() && profiles.isEmpty() && supportEnds == null) {
      throw usageError("nothing to bake in: use --set or --profile");
    }
    for (var setting : settings.entrySet()) {
      if (!Brand.mayHold(setting.getKey(), setting.getValue())) {
        throw usageError("--set " + setting.getKey() + " cannot be baked in");
      } else if (Typed.word(setting.getValue()).isEmpty()) {
        // An empty value is usually an unset variable, and would silently select the default.
        throw usageError("--set " + setting.getKey() + " has no value");
      }
      requireIntact("--set " + setting.getKey(), setting.getValue());
    }
    requireIntact("--release", release());
    try {
      var read = new HashMap<>(settings);
      // Add a dummy endpoint if there is none, because settings such as "format" and "headers" are
      // validated only with an endpoint.
      read.putIfAbsent("endpoint", "https://localhost/");
      Settings.read(null, Processing.NOTHING_SET, read);
    } catch (BadSetting bad) {
      throw usageError(bad.messageIn("--set"));
    }
  }

  /** Fails if a value has not arrived as meant. It is not quoted, since it may be a secret. */
  private void requireIntact(String option, String value) {
    if (value.contains("${")) {
      throw usageError(option + " has a placeholder ${...} that was not replaced");
    } else if (value.indexOf('\uFFFD') >= 0) {
      throw usageError(
          "%s has characters that are not valid in the locale's encoding, %s; write them in UTF-8, and set LC_ALL=C.UTF-8"
              .formatted(option, System.getProperty("native.encoding")));
    }
  }

  /**
   * Returns the settings as a sorted properties file without a timestamp, so that the same input
   * gives the same jar.
   */
  private static String properties(Map<String, String> brand) throws IOException {
    var properties = new Properties();
    properties.putAll(brand);
    var text = new StringWriter();
    properties.store(text, null);
    return text.toString()
        .lines()
        .filter(line -> !line.startsWith("#"))
        .sorted()
        .reduce("", (all, line) -> all + line + "\n");
  }
}
