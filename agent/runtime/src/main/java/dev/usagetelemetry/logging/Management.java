package dev.usagetelemetry.logging;

import dev.usagetelemetry.model.JvmClasses;
import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/**
 * Shows the agent's state over JMX if the server itself has created the platform MBean server.
 * Never creates one: that would initialize the JDK's logging, and give JMX to a server that did not
 * ask for it.
 */
public final class Management {

  /** Loaded when the first MBean server of a JVM is made. */
  private static final String MBEAN_SERVER = "com.sun.jmx.mbeanserver.JmxMBeanServer";

  private final JvmClasses jvm;
  private boolean done;

  /** Registers in this JVM. */
  public Management(JvmClasses jvm) {
    this.jvm = jvm;
  }

  /** Registers the bean once; does nothing until the server has an MBean server. */
  public void tryRegister(TelemetryMXBean bean, String profile) {
    if (done || !isThere()) {
      return;
    }
    done = true;
    try {
      ManagementFactory.getPlatformMBeanServer()
          .registerMBean(
              new StandardMBean(bean, TelemetryMXBean.class, true),
              new ObjectName("dev.usagetelemetry:type=Telemetry,product=" + profile));
    } catch (JMException | RuntimeException refused) {
      // A server may forbid it; the log says the same.
    }
  }

  /**
   * Whether the platform's server is there. A host can also make one of its own, and {@code
   * getPlatformMBeanServer} would then make the platform's: only its field tells.
   */
  private boolean isThere() {
    if (!ServerClasses.hasJdkClass(jvm.loaded(), "java.management", MBEAN_SERVER)) {
      return false;
    }
    try {
      jvm.open(ManagementFactory.class.getModule());
      var platform = ManagementFactory.class.getDeclaredField("platformMBeanServer");
      return platform.trySetAccessible() && platform.get(null) != null;
    } catch (ReflectiveOperationException anotherJvm) {
      return false;
    }
  }
}
