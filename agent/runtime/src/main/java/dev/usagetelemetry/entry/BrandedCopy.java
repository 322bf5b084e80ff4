package dev.usagetelemetry.entry;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Set;

/**
 * Runs the agent of a vendor's branded jar that was attached after an unbranded one.
 *
 * <p>The JVM takes {@link Premain} from the first jar for every {@code -javaagent} option, so the
 * vendor's jar would never run. This class loads that jar's own {@code Premain} in a separate class
 * loader, and calls it as the JVM would. So the jar may be of any release.
 */
final class BrandedCopy {

  private final Class<?> premain;
  private final Instrumentation instrumentation;

  /** The hooked classes of the vendor's products; null if the jar is branded for every server. */
  private final Set<String> productClasses;

  BrandedCopy(AgentJar jar, Instrumentation instrumentation)
      throws IOException, ClassNotFoundException {
    ClassLoader loader =
        new URLClassLoader(new URL[] {jar.location()}, IsolatedLoader.platformLoader());
    this.premain = loader.loadClass(Premain.class.getName());
    this.instrumentation = instrumentation;
    this.productClasses = jar.productClasses();
  }

  /**
   * Passes the arguments of a {@code -javaagent} option to the branded jar's agent. The first call
   * starts that agent.
   */
  void premain(String arguments) throws ReflectiveOperationException {
    call("premain", arguments);
  }

  void agentmain(String arguments) throws ReflectiveOperationException {
    call("agentmain", arguments);
  }

  private void call(String method, String arguments) throws ReflectiveOperationException {
    premain
        .getMethod(method, String.class, Instrumentation.class)
        .invoke(null, arguments.isEmpty() ? null : arguments, instrumentation);
  }

  /**
   * Returns whether the vendor's branded jar takes over from the unbranded jar when this class is
   * loaded: it is a hooked class of the vendor's product, or the jar is branded for every server.
   */
  boolean claims(String internalName) {
    return productClasses == null || productClasses.contains(internalName);
  }

  boolean claimsThisJvm() {
    for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
      if (claims(loaded.getName().replace('.', '/'))) {
        return true;
      }
    }
    return false;
  }
}
