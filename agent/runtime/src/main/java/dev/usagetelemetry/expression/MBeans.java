package dev.usagetelemetry.expression;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;
import org.jspecify.annotations.Nullable;

/**
 * Reads attributes of MBeans. Used only after the server has started: the first access to the
 * platform MBean server initializes logging, and WildFly does not boot if it has not done that
 * itself.
 */
final class MBeans {

  private MBeans() {}

  /**
   * Reads an attribute of an MBean; null if it is missing or cannot be read.
   *
   * @param name an exact object name, or a pattern, of whose matches an arbitrary one is read
   */
  static @Nullable Object attribute(String name, String attribute) {
    try {
      var server = ManagementFactory.getPlatformMBeanServer();
      var pattern = new ObjectName(name);
      for (var match : server.queryNames(pattern, null)) {
        return plain(server.getAttribute(match, attribute));
      }
      return null;
    } catch (JMException | RuntimeException notThere) {
      return null;
    }
  }

  /**
   * Turns JMX's composite and tabular data into maps and lists, which a profile's expressions can
   * read.
   */
  private static @Nullable Object plain(@Nullable Object value) {
    if (value instanceof CompositeData composite) {
      var items = new HashMap<String, @Nullable Object>();
      composite
          .getCompositeType()
          .keySet()
          .forEach(key -> items.put(key, plain(composite.get(key))));
      return items;
    } else if (value instanceof TabularData table) {
      return isMap(table) ? entries(table) : table.values().stream().map(MBeans::plain).toList();
    } else if (value instanceof CompositeData[] || value instanceof TabularData[]) {
      return Arrays.stream((Object[]) value).map(MBeans::plain).toList();
    }
    return value;
  }

  /**
   * Returns whether a table represents a map, which an MXBean shows with the columns "key" and
   * "value".
   */
  private static boolean isMap(TabularData table) {
    var type = table.getTabularType();
    return type.getRowType().keySet().equals(Set.of("key", "value"))
        && type.getIndexNames().equals(List.of("key"));
  }

  private static Map<@Nullable Object, @Nullable Object> entries(TabularData table) {
    var entries = new HashMap<@Nullable Object, @Nullable Object>();
    for (var each : table.values()) {
      var row = (CompositeData) each;
      entries.put(row.get("key"), plain(row.get("value")));
    }
    return entries;
  }
}
