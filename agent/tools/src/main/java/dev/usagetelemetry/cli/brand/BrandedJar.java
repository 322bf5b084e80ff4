package dev.usagetelemetry.cli.brand;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.usagetelemetry.instrument.HookLine;
import dev.usagetelemetry.instrument.HookLineWriter;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.profile.ProfileHeaderWriter;
import dev.usagetelemetry.recognize.Profiles;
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

/** Builds a copy of the agent's jar with a vendor's settings and profiles inside. */
final class BrandedJar {

  static final String BRAND = "agent/brand.properties";
  private static final String INDEX = "agent/profiles.index";
  private static final String HEADERS = "agent/profiles.heads";
  private static final String PROFILES = "agent/profiles/";

  private final String properties;
  private final boolean decidesWhatAServerIs;
  private final Map<String, byte[]> files = new LinkedHashMap<>();
  private final Map<String, Profile> addedProfiles = new LinkedHashMap<>();

  /**
   * Collects the contents of the jar.
   *
   * @param properties the vendor's settings, as a properties file
   * @param decidesWhatAServerIs whether the settings can make any JVM count as a server, so that
   *     the agent must start in every JVM
   */
  BrandedJar(String properties, boolean decidesWhatAServerIs) {
    this.properties = properties;
    this.decidesWhatAServerIs = decidesWhatAServerIs;
  }

  /** Adds a profile with its JSON text. It replaces a built-in profile with the same id. */
  void add(Profile profile, String text) {
    files.put(PROFILES + profile.id() + ".json", text.getBytes(UTF_8));
    add("agent" + Profiles.ADDED + profile.id(), "");
    addedProfiles.put(profile.id(), profile);
  }

  void add(String entry, String text) {
    files.put(entry, text.getBytes(UTF_8));
  }

  /**
   * Writes the branded jar, without the agent's signature, which would be invalid. Entry times are
   * copied, so that the same input gives the same jar.
   *
   * @param ours the agent's jar
   * @param to the file to create, which must not exist yet
   */
  void write(Path ours, Path to) throws IOException {
    try (var from = new JarFile(ours.toFile(), false);
        var out = new JarOutputStream(Files.newOutputStream(to, CREATE_NEW, WRITE))) {
      keepUnbranded(from);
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

  /**
   * Keeps a copy of the plain jar's indexes, which the agent reads if this jar only lies on the
   * class path. A jar that is branded again has that copy already.
   */
  private void keepUnbranded(JarFile from) throws IOException {
    for (var name : List.of(INDEX, HEADERS)) {
      var copy = name.replace("agent/", "agent/unbranded/");
      var entry = from.getEntry(from.getEntry(copy) == null ? name : copy);
      try (var in = from.getInputStream(entry)) {
        files.put(copy, in.readAllBytes());
      }
    }
  }

  static boolean isSignature(String name) {
    return name.toUpperCase(Locale.ROOT).matches("META-INF/(SIG-.*|.*\\.(SF|RSA|DSA|EC))");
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

  /**
   * Returns the new text of the index that has one summary line for each profile. The vendor's
   * profiles are appended, and replace those with the same id.
   */
  private String headers(String ours) {
    var kept = ours.lines().filter(line -> !addedProfiles.containsKey(line.split("\t", -1)[0]));
    var added =
        addedProfiles.values().stream().map(each -> ProfileHeaderWriter.write(each.header()));
    return Stream.concat(kept, added).map(line -> line + "\n").collect(Collectors.joining());
  }

  /**
   * Returns the lines of the new jar's index of hooked methods. The hooks of the vendor's profiles
   * are appended, and replace those of profiles with the same id.
   */
  private List<String> index(JarFile from) throws IOException {
    try (var in = from.getInputStream(from.getEntry(INDEX))) {
      var index = new ArrayList<String>();
      for (var line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
        if (addedProfiles.keySet().stream().noneMatch(id -> HookLine.isReplacedBy(id, line))) {
          index.add(line);
        }
      }
      for (var profile : addedProfiles.values()) {
        var own = profile.isShort() ? profile.recognizingHooks() : profile.hooks();
        for (var hook : profile.hooks()) {
          index.add(hook.isIn(own) ? HookLineWriter.write(hook) : HookLineWriter.writeShared(hook));
        }
      }
      return index;
    }
  }
}
