package dev.usagetelemetry.cli.server;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.util.Set;

/** What the JDK tells about another JVM without loading an agent. Needs the module jdk.attach. */
final class RemoteJvm {

  private RemoteJvm() {}

  static boolean isListed(String pid) {
    return VirtualMachine.list().stream().anyMatch(jvm -> jvm.id().equals(pid));
  }

  /**
   * The names of its system properties.
   *
   * @throws IOException if it cannot be attached to
   */
  static Set<String> propertyNames(String pid) throws IOException {
    try {
      var jvm = VirtualMachine.attach(pid);
      try {
        return jvm.getSystemProperties().stringPropertyNames();
      } finally {
        jvm.detach();
      }
    } catch (AttachNotSupportedException refused) {
      throw new IOException(refused);
    }
  }
}
