package dev.usagetelemetry.cli.server;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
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
    return read(pid, VirtualMachine::getSystemProperties).stringPropertyNames();
  }

  /**
   * The agent calls {@code System.gc()} before a preview, but many start scripts disable that call.
   * A histogram of the heap forces a collection all the same, on every version of Java.
   */
  static void collectGarbageIfTheAgentCannot(String pid) {
    try {
      var options = read(pid, VirtualMachine::getAgentProperties).getProperty("sun.jvm.args", "");
      if (options.contains("-XX:+DisableExplicitGC")) {
        var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        new ProcessBuilder(jcmd.toString(), pid, "GC.class_histogram")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor();
      }
    } catch (IOException noJcmd) {
      // The answer then shows the objects that are there now.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private interface Request {
    Properties to(VirtualMachine jvm) throws IOException;
  }

  private static Properties read(String pid, Request request) throws IOException {
    try {
      var jvm = VirtualMachine.attach(pid);
      try {
        return request.to(jvm);
      } finally {
        jvm.detach();
      }
    } catch (AttachNotSupportedException refused) {
      throw new IOException(refused);
    }
  }
}
