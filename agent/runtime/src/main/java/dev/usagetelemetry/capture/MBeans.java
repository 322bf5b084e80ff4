package dev.usagetelemetry.capture;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Reads attributes of MBeans. Used only after the server has started: the first access to the
 * platform MBean server initializes logging, and WildFly does not boot if it has not done that
 * itself.
 */
final class MBeans {

  private MBeans() {}

  /**
   * @param name exact, or a pattern of which the first match counts
   */
  static @Nullable Object attribute(String name, String attribute) {
    try {
      var server = ManagementFactory.getPlatformMBeanServer();
      var pattern = new ObjectName(name);
      for (var match : server.queryNames(pattern, null)) {
        return server.getAttribute(match, attribute);
      }
      return null;
    } catch (JMException | RuntimeException notThere) {
      return null;
    }
  }
}
