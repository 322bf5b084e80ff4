package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.version.PlacedVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code "components": {"jetty": "10.0.26", "zookeeper": "3.9.4"}}: the versions of the
 * other products in a JVM, by the ids of their profiles, which come from a fixed list.
 */
final class ComponentVersions {

  private static final String SECTION = "components";
  private static final String PREFIX = SECTION + ".";

  private ComponentVersions() {}

  /** For {@code kafka-connect}, it is {@code components.kafkaConnect}. */
  private static String nameOf(Profile component) {
    return PREFIX
        + Pattern.compile("-+(.?)")
            .matcher(component.id())
            .replaceAll(next -> next.group(1).toUpperCase(Locale.ROOT));
  }

  /** Each product has a reading of its own, so that one that fails or hangs costs no other. */
  static Map<String, Callable<PartResult>> readings(
      List<Reporter.Embedded> others, Supplier<Pseudonyms> pseudonyms, boolean explains) {
    var copies = new LinkedHashMap<String, List<Reporter.Embedded>>();
    for (var other : others) {
      if (other.profile().message().get("version") instanceof Field) {
        copies.computeIfAbsent(nameOf(other.profile()), none -> new ArrayList<>()).add(other);
      }
    }
    var all = new LinkedHashMap<String, Callable<PartResult>>();
    copies.forEach((name, each) -> all.put(name, () -> oldest(each, pseudonyms, explains)));
    return all;
  }

  /** A message has one version of a product, and the oldest copy is the likeliest to be exposed. */
  private static PartResult oldest(
      List<Reporter.Embedded> copies, Supplier<Pseudonyms> pseudonyms, boolean explains) {
    var first = copies.get(0);
    var oldest =
        copies.stream()
            .flatMap(each -> each.gate(pseudonyms).read(versionOf(each)).stream())
            .reduce((kept, next) -> mayBeOlder(next, kept) ? next : kept);
    return new PartResult(
        oldest,
        Map.of(),
        explains && oldest.isEmpty()
            ? Map.of(nameOf(first.profile()), first.whyAbsent(versionOf(first)))
            : Map.of());
  }

  private static Field versionOf(Reporter.Embedded component) {
    return (Field) Objects.requireNonNull(component.profile().message().get("version"));
  }

  /** A version without a place in the order may be the oldest, and clears nobody. */
  private static boolean mayBeOlder(MessagePart one, MessagePart other) {
    return PlacedVersion.ofServer(text(one))
        .map(placed -> PlacedVersion.ofServer(text(other)).filter(placed::isBefore).isPresent())
        .orElse(true);
  }

  private static String text(@Nullable MessagePart version) {
    return version instanceof Value.Version exact ? exact.text() : "";
  }

  /** Those whose profile has a version, with the one among parts that have such names. */
  static List<RunningVersion> running(
      List<Reporter.Embedded> others, Map<String, MessagePart> parts) {
    var running = new LinkedHashMap<String, RunningVersion>();
    for (var other : others) {
      var of = other.profile();
      if (of.message().containsKey("version")) {
        running.put(
            of.id(), new RunningVersion(of.id(), of.product(), text(parts.get(nameOf(of)))));
      }
    }
    return List.copyOf(running.values());
  }

  /** Replaces the parts that have such names with the one section. */
  static void gather(Map<String, MessagePart> parts) {
    var versions = new TreeMap<String, Value>();
    parts.forEach(
        (name, part) -> {
          if (name.startsWith(PREFIX)) {
            versions.put(name.substring(PREFIX.length()), (Value) part);
          }
        });
    if (!versions.isEmpty()) {
      parts.keySet().removeIf(name -> name.startsWith(PREFIX));
      parts.put(SECTION, new MessagePart.Section(versions));
    }
  }
}
