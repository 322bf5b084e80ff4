package dev.usagetelemetry.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class MBeanRegistrationTest {

  /** Returns the name of its getter for each attribute. */
  private static final TelemetryMXBean BEAN =
      (TelemetryMXBean)
          Proxy.newProxyInstance(
              MBeanRegistrationTest.class.getClassLoader(),
              new Class<?>[] {TelemetryMXBean.class},
              (bean, getter, nothing) -> getter.getName());

  @Test
  void registers_nothing_if_the_jvm_has_no_mbean_server() throws Exception {
    var management = new MBeanRegistration(() -> new Class<?>[] {String.class});
    management.tryRegister(BEAN, "nowhere");
    assertThat(ManagementFactory.getPlatformMBeanServer().isRegistered(name("nowhere"))).isFalse();
  }

  @Test
  void registers_a_readable_bean_once() throws Exception {
    var server = ManagementFactory.getPlatformMBeanServer();
    var management = new MBeanRegistration(LoggingFramework.LOADED);
    management.tryRegister(BEAN, "somewhere");
    management.tryRegister(BEAN, "somewhere");
    assertThat(server.getAttribute(name("somewhere"), "Consent")).isEqualTo("getConsent");
    server.unregisterMBean(name("somewhere"));
  }

  /** A host can make a server of its own. Asking for the platform's would make that one too. */
  @Test
  void never_creates_the_platforms_server() throws Exception {
    LoggingFramework.LOADED.open(ManagementFactory.class.getModule());
    var field = ManagementFactory.class.getDeclaredField("platformMBeanServer");
    field.setAccessible(true);
    var platform = ManagementFactory.getPlatformMBeanServer();
    field.set(null, null);
    try {
      assertThat(MBeanServerFactory.newMBeanServer()).isNotNull();
      new MBeanRegistration(LoggingFramework.LOADED).tryRegister(BEAN, "elsewhere");
      assertThat(field.get(null)).isNull();
    } finally {
      field.set(null, platform);
    }
  }

  private static ObjectName name(String product) throws Exception {
    return new ObjectName("dev.usagetelemetry:type=Telemetry,product=" + product);
  }
}
