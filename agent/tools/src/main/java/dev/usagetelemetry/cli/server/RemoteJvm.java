package dev.usagetelemetry.cli.server;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;

/** What the JDK tells about another JVM without loading an agent. Needs the module jdk.attach. */
final class RemoteJvm {

  private RemoteJvm() {}

  static boolean isListed(String pid) {
    return VirtualMachine.list().stream().anyMatch(jvm -> jvm.id().equals(pid));
  }

  /**
   * Whether it has a system property.
   *
   * @throws IOException if it cannot be attached to
   */
  static boolean hasProperty(String pid, String name) throws IOException {
    try {
      var jvm = VirtualMachine.attach(pid);
      try {
        return jvm.getSystemProperties().containsKey(name);
      } finally {
        jvm.detach();
      }
    } catch (AttachNotSupportedException refused) {
      throw new IOException(refused);
    }
  }
}
