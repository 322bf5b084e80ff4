package dev.usagetelemetry.entry;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.net.URL;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Handles the {@code -javaagent} options after the first if this JVM has several jars of the agent,
 * as when a vendor's product runs on a base image with the unbranded jar. The vendor's jar reports
 * the vendor's products, whichever comes first. Each copy gets the arguments of the others, since
 * they may contain an opt-out.
 *
 * <p>The JVM does not say which jar an option names, but adds it to the class path before calling
 * {@code premain}, always on one thread. So an option is taken to name a jar that no earlier option
 * has named.
 */
final class SeveralJars {

  private final List<String> allArguments;
  private final List<Dormant> watching;
  private final boolean isFirstJarBranded;

  private final Set<String> namedJars = new HashSet<>();

  private volatile BrandedCopy branded;

  /**
   * Creates the handler for further {@code -javaagent} options.
   *
   * @param allArguments the arguments of each copy of the agent so far; this class adds to the list
   * @param watching the copies that run the code of the first jar
   */
  SeveralJars(List<String> allArguments, List<Dormant> watching) throws IOException {
    this.allArguments = allArguments;
    this.watching = watching;
    AgentJar first = new AgentJar(Premain.class.getResource("Premain.class"));
    this.isFirstJarBranded = first.isBranded();
    namedJars.add(first.id());
  }

  /**
   * Passes the arguments of a dynamic attach to the agent of a vendor's branded jar, and returns
   * whether it did. A question of the command line is passed only if that jar is responsible for
   * this JVM.
   */
  boolean passToBrandedCopy(String arguments) throws ReflectiveOperationException {
    boolean isQuestion = arguments.startsWith("?");
    if (branded == null || (isQuestion && !branded.claimsThisJvm())) {
      return false;
    } else if (!isQuestion) {
      allArguments.add(arguments);
    } else if (branded.isTooOld()) {
      RefusalReasons.add("the vendor's jar is too old to run behind another jar");
      return false;
    }
    branded.agentmain(arguments);
    return true;
  }

  /** Opts out the agent of a vendor's jar, whose product may start only later. */
  void optOutBrandedCopy() throws ReflectiveOperationException {
    if (branded != null) {
      branded.optOut();
    }
  }

  /**
   * Handles a further {@code -javaagent} option of this agent, and starts a vendor's branded jar if
   * it follows an unbranded one.
   *
   * @return false if the caller must start a second copy of the agent from the first jar
   */
  boolean attach(String arguments, Instrumentation instrumentation)
      throws IOException, ReflectiveOperationException {
    AgentJar jar = nextJar();
    boolean isBranded = jar != null && jar.isBranded();
    // An unbranded jar after a vendor's branded jar starts no agent, but the vendor's agent still
    // reads its arguments for opt-outs.
    boolean isPlainAfterBranded = jar != null && !isBranded && isFirstJarBranded;
    if (jar == null && allArguments.contains(arguments)) {
      // The same -javaagent option was repeated, so nothing is left to do. A container image names
      // its jar in two variables, since a pod may replace either.
      return true;
    } else if (branded != null) {
      if (isBranded || !arguments.isEmpty()) {
        branded.premain(arguments);
      }
    } else if (isBranded && !isFirstJarBranded) {
      start(new BrandedCopy(jar, arguments, instrumentation));
    } else if (!isPlainAfterBranded) {
      return false;
    }
    allArguments.add(arguments);
    return true;
  }

  private void start(BrandedCopy copy) throws ReflectiveOperationException {
    for (Dormant plain : watching) {
      plain.standBy(copy);
    }
    branded = copy;
    copy.start(new LinkedHashSet<>(allArguments));
  }

  /**
   * Returns an agent jar on the class path that no earlier {@code -javaagent} option has named, and
   * marks it as named; null if there is none. Prefers a vendor's branded jar, because Java 8 adds
   * all jars at once, which hides their order.
   */
  private AgentJar nextJar() throws IOException {
    AgentJar next = null;
    for (URL each : Collections.list(Premain.classFileInEachJar())) {
      AgentJar jar = new AgentJar(each);
      if (!namedJars.contains(jar.id())
          && !(jar.isBranded() && DetachedBrand.isDetached(jar.location()))
          && (next == null || (jar.isBranded() && !next.isBranded()))) {
        next = jar;
      }
    }
    if (next != null) {
      namedJars.add(next.id());
    }
    return next;
  }
}
