package dev.usagetelemetry.recognize;

/**
 * Recognizes what listens on a port without being a server: the JVM's own services, other agents,
 * build tools, compilers, shells and IDEs. An agent in a base image runs in all of them.
 */
public final class Tools {

  /** The classes that are on the stack when the JVM itself, or an agent, begins to listen. */
  private static final String[] JVM_AND_AGENT_PREFIXES = {
    "sun.rmi.",
    "java.rmi.",
    "javax.management.",
    "com.sun.jmx.",
    "sun.management.",
    "jdk.internal.agent.",
    "sun.instrument.",
    "jdk.internal.vm.VMSupport",
    "sun.nio.ch.PipeImpl",
    // These Java agents open their ports on a thread of their own, so no frame of premain
    // identifies them.
    "io.prometheus.jmx.",
    "org.jolokia.",
    "org.jacoco.",
    "io.opentelemetry.javaagent.",
    "io.opentelemetry.exporter.prometheus."
  };

  /**
   * The prefixes of the main classes and jar names of development tools, which never count as
   * servers.
   */
  private static final String[] TOOLS = {
    "org.gradle.",
    "worker.org.gradle.",
    "gradle-wrapper",
    "gradle-launcher",
    "gradle-cli-main",
    "gradle-gradle-cli-main",
    "org.apache.maven.",
    "org.codehaus.plexus.classworlds.",
    "org.mvndaemon.",
    "surefirebooter",
    "org.apache.tools.ant.",
    "com.google.devtools.build.",
    "A-server.jar", // Bazel's server
    "xsbt.boot.",
    "sbt.",
    "sbt-launch",
    "bloop.",
    "mill.",
    "scala.tools.",
    "scala.meta.",
    "dotty.tools.",
    "com.facebook.nailgun.",
    "com.martiansoftware.nailgun.",
    "org.jetbrains.kotlin.",
    "org.jetbrains.jps.",
    "com.intellij.",
    "org.eclipse.jdt.",
    "org.netbeans.",
    "org.junit.",
    "org.testng.",
    "jdk.jshell.",
    "jdk.internal.jshell.",
    "jdk.javadoc.",
    "com.sun.tools.javac.Main",
    "com.sun.tools.example.",
    "sun.tools."
  };

  private Tools() {}

  /**
   * Returns whether the socket that is being bound belongs to a server, and not to the JVM, another
   * agent or a tool. Must be called on the thread that binds it.
   */
  public static boolean isServerListening() {
    for (var frame : new Throwable().getStackTrace()) {
      if (beginsWithAny(JVM_AND_AGENT_PREFIXES, frame.getClassName())) {
        return false;
      }
    }
    return !isTool(System.getProperty("sun.java.command", ""));
  }

  /**
   * Returns whether a JVM runs a known development tool, such as a build tool, a compiler or an
   * IDE.
   *
   * @param command the launcher's command: a class, {@code MODULE/CLASS} or a jar, then the
   *     arguments
   */
  public static boolean isTool(String command) {
    var jar = command.indexOf(".jar");
    var blank = command.indexOf(' ');
    // A jar's path may contain spaces. So if the command begins with an absolute or a Windows path,
    // the program's name runs through ".jar".
    var first = blank < 0 ? command : command.substring(0, blank);
    var isPath = jar >= 0 && (first.indexOf('\\') >= 0 || first.startsWith("/"));
    var program = isPath ? command.substring(0, jar + ".jar".length()) : first;
    var name = Math.max(program.lastIndexOf('/'), program.lastIndexOf('\\')) + 1;
    return beginsWithAny(TOOLS, program.substring(name));
  }

  private static boolean beginsWithAny(String[] beginnings, String name) {
    for (var beginning : beginnings) {
      if (name.startsWith(beginning)) {
        return true;
      }
    }
    return false;
  }
}
