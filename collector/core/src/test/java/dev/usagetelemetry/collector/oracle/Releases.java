package dev.usagetelemetry.collector.oracle;

import dev.usagetelemetry.collector.advisory.Osv;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two maintained lines, two candidates and a planned release, with their support and advisories.
 */
record Releases(LocalDate today) {

  static final String OLDEST = "2.0.0";

  /** How many days ago each came out, the lowest first. */
  static final Map<String, Integer> AGES =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry(OLDEST, 900),
              Map.entry("3.9.0", 400),
              Map.entry("3.9.1", 47),
              Map.entry("3.9.2", 33),
              Map.entry("3.9.3", 19),
              Map.entry("3.9.4", 5),
              Map.entry("4.0.0", 300),
              Map.entry("4.1.0", 55),
              Map.entry("4.2.0", 35),
              Map.entry("4.3.0", 15),
              Map.entry("5.0.0-rc1", 12),
              Map.entry("5.0.0-rc2", 4),
              Map.entry("5.1.0", -40)));

  static final List<String> LATEST = List.of("4.3.0", "4.2.0", "4.1.0");

  /** The versions that each advisory affects. */
  static final Map<String, Set<String>> AFFECTED =
      Map.of("CVE-2026-1", Set.of(OLDEST), "CVE-2026-2", Set.of(OLDEST, "3.9.0", "3.9.1"));

  static final String ADVISORIES =
      Osv.record("CVE-2026-1", "CRITICAL", "introduced=0 fixed=3.0.0")
          + Osv.record("CVE-2026-2", "LOW", "introduced=0 fixed=3.9.2");

  LocalDate date(String version) {
    return today.minusDays(AGES.get(version));
  }

  LocalDate supportEnds(String version) {
    return today.plusDays(version.equals(OLDEST) ? -200 : version.startsWith("3.") ? 60 : 500);
  }

  /** For {@code --versions}. */
  List<String> list() {
    var lines =
        new ArrayList<>(List.of("java 8 2014-03-18 2020-01-01", "java 17 2021-09-14 2090-01-01"));
    AGES.keySet()
        .forEach(
            each -> lines.add("world %s %s %s".formatted(each, date(each), supportEnds(each))));
    lines.addAll(Component.LINES);
    return lines;
  }

  static boolean lacks(String version, String field) {
    return version.equals(OLDEST)
        ? field.startsWith("commands") || field.endsWith(".legacy")
        : version.startsWith("3.") && field.endsWith(".Quarterly");
  }

  /** Writes the schema of each release, the newest last. */
  static List<Path> schemas(boolean hasIds, Path folder) throws IOException {
    var files = new ArrayList<Path>();
    for (var version : List.of(OLDEST, "3.9.0", "4.0.0", "4.1.0", "4.2.0", "4.3.0", "5.0.0")) {
      var schema = JsonMapper.shared().readTree(Path.of("src/test/resources/world.json"));
      schema.withObject("/$defs/release").put("const", version);
      for (var section : List.of("commands", "configuration")) {
        schema
            .withObject("/properties/" + section + "/properties")
            .properties()
            .removeIf(each -> lacks(version, section + "." + each.getKey()));
      }
      schema
          .withObject("/properties")
          .properties()
          .removeIf(each ->
              lacks(version, each.getKey())
                  || (!hasIds && List.of("cluster", "gossip").contains(each.getKey())));
      files.add(
          Files.writeString(
              Files.createDirectories(folder.resolve(version)).resolve("world.json"),
              schema.toString()));
    }
    return files;
  }
}
