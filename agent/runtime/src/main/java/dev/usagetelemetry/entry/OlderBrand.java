package dev.usagetelemetry.entry;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.function.Predicate;

/**
 * Stands in for the operator's restrictions toward a vendor's jar of a release before 1.3.0. Such a
 * jar takes only consent from the arguments of another jar, so it gets an opt-out instead.
 *
 * <p>The old jar cannot log why. So this class prints the reason when that jar loads the class of
 * its disclosure, which each of those releases does only after a server has started.
 */
final class OlderBrand implements ClassFileTransformer {

  private static final String RESTRICTIONS = "dev.usagetelemetry.start.Restrictions";

  private final AgentJar jar;
  private final String ownArguments;
  private final Instrumentation instrumentation;
  private final String location;
  private boolean hasOptedOut;

  OlderBrand(AgentJar jar, String ownArguments, Instrumentation instrumentation)
      throws IOException {
    this.jar = jar;
    this.location = jar.location().toString();
    this.ownArguments = ownArguments;
    this.instrumentation = instrumentation;
  }

  static boolean isOlder(String version) {
    return version == null || version.matches("(0|1\\.[0-2])\\..*");
  }

  /**
   * Returns the arguments to pass to the old jar, with an opt-out added if those of another jar
   * restrict or redirect its messages.
   */
  String withOptOutFor(String ofAnotherJar, String toPass) {
    if (hasOptedOut || ofAnotherJar.isEmpty() || !restrict(ofAnotherJar)) {
      return toPass;
    }
    hasOptedOut = true;
    instrumentation.addTransformer(this);
    return toPass.isEmpty() ? "optout=true" : "optout=true,".concat(toPass);
  }

  @SuppressWarnings("unchecked") // The cast is safe: the class Restrictions implements this type.
  private boolean restrict(String ofAnotherJar) {
    try {
      Class<?> type = new IsolatedLoader(Premain.ownJar()).loadClass(RESTRICTIONS);
      Object restrictions =
          type.getConstructor(String.class, String.class).newInstance(jar.brand(), ownArguments);
      return ((Predicate<String>) restrictions).test(ofAnotherJar);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
      return true;
    }
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] file) {
    if (name != null
        && name.startsWith("dev/usagetelemetry/")
        && name.endsWith("/Disclosure")
        && location.equals(domain.getCodeSource().getLocation().toString())
        && instrumentation.removeTransformer(this)) {
      SteppingAside.OLDER_BRAND.print();
    }
    return null;
  }
}
