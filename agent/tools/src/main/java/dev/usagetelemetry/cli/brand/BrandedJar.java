package dev.usagetelemetry.cli.brand;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.usagetelemetry.instrument.HookLine;
import dev.usagetelemetry.instrument.HookLineWriter;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.ProfileHeaderWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A vendor's jar: the agent's jar with the vendor's settings and profiles baked in. */
final class BrandedJar {

  static final String BRAND = "agent/brand.properties";
  private static final String INDEX = "agent/profiles.index";
  private static final String HEADERS = "agent/profiles.heads";
  private static final String PROFILES = "agent/profiles/";

  /** The number of the jar's format; a jar without it is older, and has the first one. */
  private static final String FORMAT = "agent/brand.format";

  private final String properties;
  private final boolean decidesWhatAServerIs;
  private final Map<String, byte[]> files;
  private final Map<String, Profile> addedProfiles;

  /**
   * Writes nothing yet.
   *
   * @param properties the settings
   * @param decidesWhatAServerIs whether they do, so that the agent reads them in every JVM
   * @param files added and replaced ones, by entry
   */
  BrandedJar(
      String properties,
      boolean decidesWhatAServerIs,
      Map<String, byte[]> files,
      Map<String, Profile> addedProfiles) {
    this.properties = properties;
    this.decidesWhatAServerIs = decidesWhatAServerIs;
    this.files = files;
    this.addedProfiles = addedProfiles;
  }

  BrandedJar(String properties, boolean decidesWhatAServerIs) {
    this(properties, decidesWhatAServerIs, new LinkedHashMap<>(), new LinkedHashMap<>());
  }

  /**
   * Adds a profile; it replaces a built-in one of the same id.
   *
   * @param text its JSON
   */
  void add(Profile profile, String text) {
    files.put(PROFILES + profile.id() + ".json", text.getBytes(UTF_8));
    addedProfiles.put(profile.id(), profile);
  }

  /** Adds or replaces a file that is not a profile. */
  void add(String entry, String text) {
    files.put(entry, text.getBytes(UTF_8));
  }

  /**
   * Writes the jar. Entries keep their order and times, so that the same input gives the same jar.
   * The agent's own signature would be invalid and is left out.
   *
   * @param to the file to create; it must not exist yet
   */
  void write(Path ours, Path to) throws IOException {
    add(FORMAT, "1\n");
    try (var from = new JarFile(ours.toFile(), false);
        var out = new JarOutputStream(Files.newOutputStream(to, CREATE_NEW, WRITE))) {
      for (var entry : Collections.list(from.entries())) {
        if (!files.containsKey(entry.getName()) && !isSignature(entry.getName())) {
          put(out, entry.getName(), entry.getTime(), content(from, entry));
        }
      }
      var time = from.getEntry(INDEX).getTime();
      for (var file : files.entrySet()) {
        put(out, file.getKey(), time, file.getValue());
      }
    }
  }

  static boolean isSignature(String name) {
    var upper = name.toUpperCase(Locale.ROOT);
    return upper.startsWith("META-INF/")
        && (upper.endsWith(".SF")
            || upper.endsWith(".RSA")
            || upper.endsWith(".DSA")
            || upper.endsWith(".EC")
            || upper.startsWith("META-INF/SIG-"));
  }

  private static void put(JarOutputStream out, String name, long time, byte[] content)
      throws IOException {
    var entry = new JarEntry(name);
    entry.setTime(time);
    out.putNextEntry(entry);
    out.write(content);
    out.closeEntry();
  }

  private byte[] content(JarFile from, JarEntry entry) throws IOException {
    if (entry.getName().equals(BRAND)) {
      return properties.getBytes(UTF_8);
    }
    try (var in = from.getInputStream(entry)) {
      var content = in.readAllBytes();
      return switch (entry.getName()) {
        case INDEX -> (String.join("\n", index(from)) + '\n').getBytes(UTF_8);
        case HEADERS -> headers(new String(content, UTF_8)).getBytes(UTF_8);
        case HookedNames.CLASS_FILE ->
            HookedNames.replaceIn(content, decidesWhatAServerIs ? List.of() : index(from));
        case JarFile.MANIFEST_NAME -> withoutDigests(from.getManifest(), content);
        default -> content;
      };
    }
  }

  /** Removes the hash of each entry, which the signer has put into the manifest. */
  private static byte[] withoutDigests(Manifest manifest, byte[] asItIs) throws IOException {
    if (manifest.getEntries().isEmpty()) {
      return asItIs;
    }
    var attributes = manifest.getEntries().values();
    attributes.forEach(each -> each.keySet().removeIf(name -> name.toString().endsWith("-Digest")));
    attributes.removeIf(Map::isEmpty);
    var bytes = new ByteArrayOutputStream();
    manifest.write(bytes);
    return bytes.toByteArray();
  }

  /** The headers of all profiles, without those of replaced ones. */
  private String headers(String ours) {
    var kept = ours.lines().filter(line -> !addedProfiles.containsKey(line.split("\t", -1)[0]));
    var added =
        addedProfiles.values().stream().map(each -> ProfileHeaderWriter.write(each.header()));
    return Stream.concat(kept, added).map(line -> line + "\n").collect(Collectors.joining());
  }

  /** The index of the agent's jar, with the hooks of the added profiles. */
  private List<String> index(JarFile from) throws IOException {
    try (var in = from.getInputStream(from.getEntry(INDEX))) {
      var index = new ArrayList<String>();
      for (var line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
        if (addedProfiles.keySet().stream().noneMatch(id -> HookLine.isReplacedBy(id, line))) {
          index.add(line);
        }
      }
      for (var profile : addedProfiles.values()) {
        profile.hooks().forEach(hook -> index.add(HookLineWriter.write(hook)));
      }
      return index;
    }
  }
}
