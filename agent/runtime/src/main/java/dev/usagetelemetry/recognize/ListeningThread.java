package dev.usagetelemetry.recognize;

/**
 * Tells whether the program itself listens on a port, or only its JVM. Naming a product must not
 * turn every JVM of an image into a server: a tool with a JMX port listens too, and so does one in
 * which another agent has opened a port.
 */
public final class ListeningThread {

  /**
   * The classes that are on the stack when the JDK's management, RMI, or an agent begins to listen.
   */
  private static final String[] NOT_THE_PROGRAM = {
    "sun.rmi.",
    "java.rmi.",
    "javax.management.",
    "com.sun.jmx.",
    "sun.management.",
    "jdk.internal.agent.",
    "sun.instrument.",
    "jdk.internal.vm.VMSupport"
  };

  private ListeningThread() {}

  /** Whether the program listens and not the JVM. Call this on the thread that begins to listen. */
  public static boolean isOfTheProgram() {
    return StackWalker.getInstance()
        .walk(frames -> frames.noneMatch(frame -> isOfTheJvm(frame.getClassName())));
  }

  private static boolean isOfTheJvm(String className) {
    for (var prefix : NOT_THE_PROGRAM) {
      if (className.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }
}
