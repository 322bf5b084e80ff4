package dev.usagetelemetry.logging;

import dev.usagetelemetry.model.JvmClasses;
import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/**
 * Registers the agent's MBean if the host application has created the platform MBean server. Never
 * creates it, since that would initialize the JDK's logging and start JMX unasked.
 */
public final class MBeanRegistration {

  /** The class that is initialized when the first MBean server of a JVM is created. */
  private static final String MBEAN_SERVER = "com.sun.jmx.mbeanserver.JmxMBeanServer";

  private final JvmClasses jvm;
  private boolean done;

  public MBeanRegistration(JvmClasses jvm) {
    this.jvm = jvm;
  }

  /**
   * Tries once to register the bean, as soon as the platform MBean server exists. Until then, and
   * afterward, a call does nothing.
   */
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
      // A server may forbid the registration. The log has the same information as the MBean.
    }
  }

  /**
   * Returns whether the platform MBean server exists. Reads its private field, since {@code
   * getPlatformMBeanServer} would create it, and the host application may have created only another
   * MBean server.
   */
  private boolean isThere() {
    try {
      if (!ServerClasses.hasJdkClass(jvm.loaded(), "java.management", MBEAN_SERVER)) {
        return false;
      }
      jvm.open(ManagementFactory.class.getModule());
      var platform = ManagementFactory.class.getDeclaredField("platformMBeanServer");
      return platform.trySetAccessible() && platform.get(null) != null;
    } catch (ReflectiveOperationException | LinkageError anotherJvm) {
      return false;
    }
  }
}
