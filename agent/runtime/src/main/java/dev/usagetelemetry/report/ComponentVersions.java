package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The section {@code "components": {"jetty": "10.0.26", "zookeeper": "3.9.4"}}: the versions of the
 * other products in a JVM, by the ids of their profiles, which come from a fixed list.
 */
final class ComponentVersions {

  private static final String SECTION = "components";
  private static final String PREFIX = SECTION + ".";

  private ComponentVersions() {}

  /** For {@code kafka-connect}, it is {@code components.kafkaConnect}. */
  static String nameOf(Profile component) {
    return PREFIX
        + Pattern.compile("-+(.?)")
            .matcher(component.id())
            .replaceAll(next -> next.group(1).toUpperCase(Locale.ROOT));
  }

  /** Those whose version is among parts that have such names. */
  static List<RunningVersion> running(
      List<Reporter.Embedded> others, Map<String, MessagePart> parts) {
    var running = new ArrayList<RunningVersion>();
    for (var other : others) {
      var of = other.profile();
      if (parts.get(nameOf(of)) instanceof Value.Version exact) {
        running.add(new RunningVersion(of.id(), of.product(), exact.text()));
      }
    }
    return List.copyOf(running);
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
