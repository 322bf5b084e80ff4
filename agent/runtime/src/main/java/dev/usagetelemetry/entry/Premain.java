package dev.usagetelemetry.entry;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.net.URL;
import java.security.CodeSource;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The agent's entry point. It catches everything, since an exception from {@code premain} aborts
 * the JVM. Unless the agent must stay off, it registers {@link Dormant}, which waits for a server.
 *
 * <p>This class and what it needs to refuse a JVM are compiled for Java 7, so that it can say that
 * Java 8 is required before anything newer is linked.
 */
public final class Premain {

  /**
   * The environment variable that switches the agent off. With {@code true} the agent prints
   * nothing, since operators do not want a line from every Java tool of a container image. An
   * unclear value counts as an opt-out, which is logged once a server has started.
   */
  static final String DISABLED = "USAGE_TELEMETRY_DISABLED";

  static final int MIN_RELEASE = 8;

  /**
   * The Java release that the sources are compiled for, and that the command line needs. Older JVMs
   * run a copy of the agent that was rewritten for Java 8.
   */
  static final int SOURCE_RELEASE = 17;

  /**
   * The class whose existence shows that a copy of the agent has seen a server in this JVM, so that
   * later copies stay off. Unlike a static flag, a class in the boot loader exists only once.
   */
  private static final String DISPATCHER = "java.lang.UsageTelemetryDispatcher";

  /**
   * The arguments of each copy of the agent in this JVM, in order. All copies except a {@link
   * BrandedCopy} share this class, from the first jar on the class path. The reporting copy reads
   * the list, because an opt-out given to any copy counts.
   */
  private static final List<String> ALL_ARGUMENTS = new CopyOnWriteArrayList<>();

  /**
   * The arguments of the copies of the agent that a program attached at run time, and not with
   * {@code -javaagent}.
   */
  static final List<String> LOADED_AT_RUN_TIME = new CopyOnWriteArrayList<>();

  private static final List<Dormant> WATCHING = new CopyOnWriteArrayList<>();

  /**
   * Coordinates several jars of the agent in one JVM; null until a second {@code -javaagent} option
   * finds more than one.
   */
  private static volatile SeveralJars severalJars;

  private Premain() {}

  public static void premain(String arguments, Instrumentation instrumentation) {
    if (ALL_ARGUMENTS.isEmpty()
        || !joinsEarlierCopy(arguments == null ? "" : arguments, instrumentation)) {
      enter(arguments, instrumentation, true);
    }
  }

  /**
   * Handles a {@code -javaagent} option after the first, and returns false if the caller must start
   * another copy of the agent for it. An exactly repeated option starts none: a container image
   * names the jar in two environment variables, since a pod may replace either.
   */
  private static boolean joinsEarlierCopy(String arguments, Instrumentation instrumentation) {
    try {
      Enumeration<URL> jars = classFileInEachJar();
      jars.nextElement();
      if (!jars.hasMoreElements() || WATCHING.isEmpty()) {
        return ALL_ARGUMENTS.contains(arguments);
      }
      if (severalJars == null) {
        severalJars = new SeveralJars(ALL_ARGUMENTS, WATCHING);
      }
      return severalJars.attach(arguments, instrumentation);
    } catch (Throwable unknown) {
      return false;
    }
  }

  static Enumeration<URL> classFileInEachJar() throws IOException {
    return ClassLoader.getSystemResources(
        Premain.class.getName().replace('.', '/').concat(".class"));
  }

  /**
   * Called by the JVM when the jar is attached at run time: to start the agent or, if the arguments
   * begin with "?", to serve the command line.
   */
  public static void agentmain(String arguments, Instrumentation instrumentation) {
    String text = arguments == null ? "" : arguments;
    try {
      if (text.startsWith(AwakeAgent.OPT_OUT)) {
        optOut();
      }
      if (severalJars != null && severalJars.passToBrandedCopy(text)) {
        return;
      }
      // Arguments that begin with "?" come from a command such as status. Test that here, since the
      // class Question cannot be loaded if somebody has overwritten the jar.
      if (text.equals(AwakeAgent.FOR_PREVIEW)) {
        attachForPreview(instrumentation);
      } else if (text.startsWith("?")) {
        Question.answer(text, ALL_ARGUMENTS, WATCHING);
      } else {
        noteAttachment(text);
        enter(arguments, instrumentation, true);
      }
    } catch (Throwable unanswered) {
      // Swallow the error so that the host application sees nothing. A command line that has asked
      // a question finds its answer file empty.
    }
  }

  /** Starts an opted-out agent that changes no loaded class, for {@code preview --attach}. */
  private static void attachForPreview(Instrumentation instrumentation) {
    noteAttachment(AwakeAgent.FOR_PREVIEW);
    enter("optout=true", instrumentation, false);
  }

  private static void noteAttachment(String arguments) {
    LOADED_AT_RUN_TIME.add(arguments);
    for (Dormant earlier : WATCHING) {
      earlier.giveWayIfBrandIsIgnored();
    }
  }

  /**
   * Opts out every copy of the agent in this JVM, and starts none. {@link BrandedCopy} calls this
   * method by reflection in a vendor's jar, so it must keep its name in later releases.
   */
  public static void optOut() throws ReflectiveOperationException {
    if (!ALL_ARGUMENTS.isEmpty() && !ALL_ARGUMENTS.contains(AwakeAgent.OPT_OUT)) {
      if (severalJars != null) {
        severalJars.optOutBrandedCopy();
      }
      ALL_ARGUMENTS.add(AwakeAgent.OPT_OUT);
    }
  }

  private static void enter(
      String arguments, Instrumentation instrumentation, boolean retransforms) {
    try {
      ALL_ARGUMENTS.add(arguments == null ? "" : arguments);
      if (mayStart()) {
        WATCHING.add(Dormant.watch(arguments, instrumentation, ALL_ARGUMENTS, retransforms));
      }
    } catch (Throwable failure) {
      SteppingAside.printFailure(failure);
    }
  }

  private static boolean mayStart() {
    String disabled = System.getenv(DISABLED);
    if (isSwitchedOff(disabled) || isSandboxed()) {
      return false;
    }
    String specification = System.getProperty("java.specification.version");
    if (isTooOld(specification)) {
      SteppingAside.TOO_OLD.print(specification);
      return false;
    }
    if (isAttachedAlready()) {
      (LOADED_AT_RUN_TIME.isEmpty() ? SteppingAside.ATTACHED_ALREADY : SteppingAside.LOADED_ALREADY)
          .print();
      return false;
    }
    return true;
  }

  /**
   * Returns whether a system property shows that the host application has a sandbox that denies
   * agents their threads, files and connections.
   */
  private static boolean isSandboxed() {
    for (String property : HookedClasses.SANDBOXES.split(",", -1)) {
      if (System.getProperty(property) != null) {
        return true;
      }
    }
    return false;
  }

  static boolean isSwitchedOff(String value) {
    return value != null && Typed.saysYes(value);
  }

  static boolean isTooOld(String specification) {
    return release(specification) < MIN_RELEASE;
  }

  /**
   * Parses a Java version to its feature release. {@code Runtime.version()} cannot be used, since
   * it came with Java 9.
   *
   * @param specification such as {@code 1.8} or {@code 11}
   * @return 0 if the version is unreadable
   */
  static int release(String specification) {
    try {
      boolean isOldStyle = specification != null && specification.startsWith("1.");
      return Integer.parseInt(isOldStyle ? specification.substring(2) : specification);
    } catch (NumberFormatException malformed) {
      return 0;
    }
  }

  static boolean isAttachedAlready() {
    try {
      Class.forName(DISPATCHER, false, null);
      return true;
    } catch (ClassNotFoundException notDefined) {
      return false;
    }
  }

  static CodeSource ownJar() {
    return Premain.class.getProtectionDomain().getCodeSource();
  }
}
