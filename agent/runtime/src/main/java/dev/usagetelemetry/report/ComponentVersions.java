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
 * Builds the section {@code "components": {"jetty": "10.0.26", "zookeeper": "3.9.4"}}: the versions
 * of the other products in a JVM. A receiver takes a missing key for a product that does not run,
 * so an unreadable version is sent as {@code 0.0.0}.
 */
final class ComponentVersions {

  private static final String SECTION = "components";
  static final String PREFIX = SECTION + ".";

  /** Marks the key of a product's second or later version in one JVM, as in {@code jettyCopy2}. */
  private static final String COPY_SUFFIX = "Copy";

  private static final int MAX_VERSIONS = 4;

  private final Map<String, List<MessageAssembler.Embedded>> deployments = new LinkedHashMap<>();

  ComponentVersions(List<MessageAssembler.Embedded> others) {
    for (var other : others) {
      for (var deployment : other.deployments()) {
        deployments
            .computeIfAbsent(keyOf(deployment.profile()), none -> new ArrayList<>())
            .add(deployment);
      }
    }
  }

  /**
   * Turns a profile's id into a camel case key: {@code kafka-connect} becomes {@code kafkaConnect}.
   */
  private static String keyOf(Profile component) {
    return Pattern.compile("-+(.?)")
        .matcher(component.id())
        .replaceAll(next -> next.group(1).toUpperCase(Locale.ROOT));
  }

  private static String nameOfReading(String key, int deployment) {
    return PREFIX + key + (deployment == 0 ? "" : " of application " + (deployment + 1));
  }

  /**
   * Returns a task for each deployment of a product that reads its version, so that one
   * deployment's failure does not lose the other versions.
   */
  Map<String, Callable<PartResult>> readings(Supplier<Pseudonyms> pseudonyms, boolean explains) {
    var all = new LinkedHashMap<String, Callable<PartResult>>();
    deployments.forEach((key, ofProduct) -> {
      for (var at = 0; at < ofProduct.size(); at++) {
        var name = nameOfReading(key, at);
        var deployment = ofProduct.get(at);
        if (!deployment.hasAbandonedServer()
            && deployment.profile().message().get("version") instanceof Field field) {
          all.put(
              name,
              () -> {
                var version = deployment.gate(pseudonyms).read(field);
                var isExplained = explains && version.isEmpty();
                return new PartResult(
                    version,
                    Map.of(),
                    isExplained ? Map.of(name, deployment.whyAbsent(field)) : Map.of());
              });
        }
      }
    });
    return all;
  }

  /**
   * Moves the versions of the embedded products in {@code parts} into one section, {@code
   * components}.
   *
   * @return each product's distinct versions, including those for which the section has no room
   */
  List<RunningVersion> gather(Map<String, MessagePart> parts) {
    var section = new TreeMap<String, Value>();
    var running = new ArrayList<RunningVersion>();
    deployments.forEach((key, ofProduct) -> {
      var read = new ArrayList<Value.Version>();
      for (var at = 0; at < ofProduct.size(); at++) {
        var version = parts.remove(nameOfReading(key, at));
        // An agent that was there in time would have a version, and not the placeholder.
        if (version != null || !ofProduct.get(at).isTooLate()) {
          read.add(Value.Version.orUnknown(version));
        }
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
   * Returns the distinct versions, oldest first, so that the oldest are kept if not all fit. A
   * version that cannot be ordered comes first, since it may be the oldest. The placeholder {@code
   * 0.0.0} comes last.
   */
  private static List<Value.Version> oldestFirst(List<Value.Version> versions) {
    Comparator<Value.Version> byPlace =
        Comparator.comparing(
            version -> PlacedVersion.ofServer(version.text()).orElse(null),
            Comparator.nullsFirst(Comparator.<PlacedVersion>naturalOrder()));
    return versions.stream()
        .distinct()
        .sorted(
            Comparator.<Value.Version, Boolean>comparing(Value.Version.UNKNOWN::equals)
                .thenComparing(byPlace))
        .toList();
  }

  /**
   * Puts a product's versions into the section, each under its own key. If they do not all fit, the
   * last key gets {@code 0.0.0} (unknown) in place of the remaining versions.
   */
  private static void put(String key, List<Value.Version> versions, Map<String, Value> section) {
    var room = StringShape.KEY.fits(key + COPY_SUFFIX + MAX_VERSIONS) ? MAX_VERSIONS : 1;
    for (var number = 1; number <= Math.min(room, versions.size()); number++) {
      var standsForSeveral = number == room && versions.size() > room;
      section.put(
          number == 1 ? key : key + COPY_SUFFIX + number,
          standsForSeveral ? Value.Version.UNKNOWN : versions.get(number - 1));
    }
  }
}
