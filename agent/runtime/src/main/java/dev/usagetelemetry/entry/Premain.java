package dev.usagetelemetry.entry;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.net.URL;
import java.security.CodeSource;
import java.util.Enumeration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The agent's entry point. An exception from {@code premain} aborts the whole JVM, so this class
 * catches everything: the worst that can happen to a host is one line on its standard error.
 *
 * <p>The agent stays off if it is switched off, if Java is older than 8, or if another copy has
 * already seen a server. If not, only {@link Dormant} runs until it recognizes a server.
 *
 * <p>This package is Java 8. This class and what it needs to refuse a JVM are Java 7, so that it
 * can print its message before anything newer is linked.
 */
public final class Premain {

  /**
   * The master switch: with {@code true} the agent does nothing at all, and prints nothing: an
   * operator who switched the agent off does not want a line from every tool of the image. A value
   * that is unclear opts out, and once a server has started, a line says so.
   */
  static final String DISABLED = "USAGE_TELEMETRY_DISABLED";

  /** The oldest Java release that the agent supports. */
  static final int OLDEST = 8;

  /** The release that the command line needs. Older JVMs get the lowered classes of the runtime. */
  static final int OF_THE_SOURCE = 17;

  /**
   * The class that marks a JVM in which a copy has seen a server. A static flag would not do: two
   * class loaders have two, but there is one boot loader. Two dormant copies are harmless: the one
   * that sees the server second finds the class and steps aside.
   */
  private static final String DISPATCHER = "java.lang.UsageTelemetryDispatcher";

  /**
   * The arguments of each copy that was attached to this JVM, in that order. The JVM puts each jar
   * on the system class path, so all copies share this class, from the first jar, except for a
   * {@link BrandedCopy}. The copy that reports looks at the arguments of the others: an opt-out
   * counts even if its copy does not know this server.
   */
  private static final List<String> ALL_ARGUMENTS = new CopyOnWriteArrayList<>();

  /** The same for the copies that a program has loaded at run time, without an option. */
  static final List<String> LOADED_AT_RUN_TIME = new CopyOnWriteArrayList<>();

  /** The copies that have begun to wait for a server. */
  private static final List<Dormant> WATCHING = new CopyOnWriteArrayList<>();

  /** Null unless a second option has found more than one jar of the agent. */
  private static volatile SeveralJars severalJars;

  private Premain() {}

  /** Called by the JVM for {@code -javaagent}, before the application's main method. */
  public static void premain(String arguments, Instrumentation instrumentation) {
    if (ALL_ARGUMENTS.isEmpty()
        || !joinsEarlierCopy(arguments == null ? "" : arguments, instrumentation)) {
      enter(arguments, instrumentation);
    }
  }

  /**
   * Handles an option after the first one, unless it needs a second copy of this jar's code. An
   * image names one jar in two variables, since a pod may replace either, and that is one copy.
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

  /** The file of this class in each jar of the agent that is on the system class path. */
  static Enumeration<URL> classFileInEachJar() throws IOException {
    return ClassLoader.getSystemResources(
        Premain.class.getName().replace('.', '/').concat(".class"));
  }

  /** Called by the JVM when the agent is attached while the JVM is running. */
  public static void agentmain(String arguments, Instrumentation instrumentation) {
    String text = arguments == null ? "" : arguments;
    try {
      if (severalJars != null && severalJars.passToBrandedCopy(text)) {
        return;
      }
      // Asked here, since the class may be gone: somebody may have overwritten the jar.
      if (text.startsWith("?")) {
        Question.answer(text, ALL_ARGUMENTS, WATCHING);
      } else {
        LOADED_AT_RUN_TIME.add(text);
        enter(arguments, instrumentation);
      }
    } catch (Throwable unanswered) {
      // The command line sees that there is no answer; the host sees nothing.
    }
  }

  private static void enter(String arguments, Instrumentation instrumentation) {
    try {
      ALL_ARGUMENTS.add(arguments == null ? "" : arguments);
      if (mayStart()) {
        WATCHING.add(Dormant.watch(arguments, instrumentation, ALL_ARGUMENTS));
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

  /** Such a host would log a warning for each thread, file and connection of the agent. */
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

  /** An unreadable version counts as too old. */
  static boolean isTooOld(String specification) {
    return release(specification) < OLDEST;
  }

  /**
   * Parses the version itself, since {@code Runtime.version()} came with Java 9.
   *
   * @param specification such as {@code 1.8} or {@code 11}
   * @return 0 if it is unreadable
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
