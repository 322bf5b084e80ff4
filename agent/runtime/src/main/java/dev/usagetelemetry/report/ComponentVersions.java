package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.model.StringShape;
import dev.usagetelemetry.version.PlacedVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The section {@code "components": {"jetty": "10.0.26", "zookeeper": "3.9.4"}}: the versions of the
 * other products in a JVM, by the ids of their profiles, which come from a fixed list. A product
 * that is missing there does not run, so one without a readable version has the mask.
 */
final class ComponentVersions {

  private static final String SECTION = "components";
  static final String PREFIX = SECTION + ".";

  /** Follows the key of a product for each further version, with a number from 2. */
  private static final String COPY = "Copy";

  private static final int MOST_VERSIONS = 4;

  /** The copies of each product, by its key in the section. */
  private final Map<String, List<Reporter.Embedded>> copies = new LinkedHashMap<>();

  ComponentVersions(List<Reporter.Embedded> others) {
    for (var other : others) {
      copies.computeIfAbsent(keyOf(other.profile()), none -> new ArrayList<>()).add(other);
    }
  }

  /** For {@code kafka-connect}, it is {@code kafkaConnect}. */
  private static String keyOf(Profile component) {
    return Pattern.compile("-+(.?)")
        .matcher(component.id())
        .replaceAll(next -> next.group(1).toUpperCase(Locale.ROOT));
  }

  private static String nameOfReading(String key, int copy) {
    return PREFIX + key + (copy == 0 ? "" : " of application " + (copy + 1));
  }

  /** Each copy has a reading of its own, so that one that fails or hangs costs no other. */
  Map<String, Callable<PartResult>> readings(Supplier<Pseudonyms> pseudonyms, boolean explains) {
    var all = new LinkedHashMap<String, Callable<PartResult>>();
    copies.forEach(
        (key, ofProduct) -> {
          for (var at = 0; at < ofProduct.size(); at++) {
            var name = nameOfReading(key, at);
            var copy = ofProduct.get(at);
            if (copy.profile().message().get("version") instanceof Field field) {
              all.put(
                  name,
                  () -> {
                    var version = copy.gate(pseudonyms).read(field);
                    var isExplained = explains && version.isEmpty();
                    return new PartResult(
                        version,
                        Map.of(),
                        isExplained ? Map.of(name, copy.whyAbsent(field)) : Map.of());
                  });
            }
          }
        });
    return all;
  }

  /**
   * Replaces the results of the readings with the one section.
   *
   * @return each version that runs, also those for which the section has no room
   */
  List<RunningVersion> gather(Map<String, MessagePart> parts) {
    var section = new TreeMap<String, Value>();
    var running = new ArrayList<RunningVersion>();
    copies.forEach(
        (key, ofProduct) -> {
          var read = new ArrayList<Value.Version>();
          for (var at = 0; at < ofProduct.size(); at++) {
            read.add(Value.Version.orMask(parts.remove(nameOfReading(key, at))));
          }
          var versions = oldestFirst(read);
          put(key, versions, section);
          var profile = ofProduct.get(0).profile();
          versions.forEach(version -> running.add(RunningVersion.of(profile, version)));
        });
    parts.put(SECTION, new MessagePart.Section(section));
    return running;
  }

  /**
   * Each version once. A collector up to 1.1.0 judges only the first, so that is the likeliest to
   * be exposed. A version without a place in the order may be the oldest, and the mask comes last.
   */
  private static List<Value.Version> oldestFirst(List<Value.Version> versions) {
    Comparator<Value.Version> byPlace =
        Comparator.comparing(
            version -> PlacedVersion.ofServer(version.text()).orElse(null),
            Comparator.nullsFirst(Comparator.<PlacedVersion>naturalOrder()));
    return versions.stream()
        .distinct()
        .sorted(
            Comparator.<Value.Version, Boolean>comparing(Value.Version.MASK::equals)
                .thenComparing(byPlace))
        .toList();
  }

  /** If there are too many versions, the last key has the mask for all that remain. */
  private static void put(String key, List<Value.Version> versions, Map<String, Value> section) {
    var room = StringShape.KEY.fits(key + COPY + MOST_VERSIONS) ? MOST_VERSIONS : 1;
    for (var number = 1; number <= Math.min(room, versions.size()); number++) {
      var standsForSeveral = number == room && versions.size() > room;
      section.put(
          number == 1 ? key : key + COPY + number,
          standsForSeveral ? Value.Version.MASK : versions.get(number - 1));
    }
  }
}
