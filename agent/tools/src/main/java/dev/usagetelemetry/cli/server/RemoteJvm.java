package dev.usagetelemetry.cli.server;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;

/**
 * Queries another JVM through the Attach API without loading an agent into it. It needs the module
 * {@code jdk.attach}.
 */
final class RemoteJvm {

  private RemoteJvm() {}

  static boolean isListed(String pid) {
    return VirtualMachine.list().stream().anyMatch(jvm -> jvm.id().equals(pid));
  }

  static Set<String> propertyNames(String pid) throws IOException {
    return read(pid, VirtualMachine::getSystemProperties).stringPropertyNames();
  }

  /**
   * Forces a garbage collection if the JVM runs with {@code -XX:+DisableExplicitGC}, which disables
   * the agent's own {@code System.gc()}. A heap histogram from {@code jcmd} collects garbage on
   * every version of Java.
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
      // Without a garbage collection, the preview may show fields that later messages lack.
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
