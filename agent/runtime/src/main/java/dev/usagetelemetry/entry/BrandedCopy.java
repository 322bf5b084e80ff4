package dev.usagetelemetry.entry;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Set;

/**
 * The agent of a vendor's jar that was attached after a plain one.
 *
 * <p>The JVM takes {@link Premain} from the first jar for every option, so the vendor's jar would
 * never run. This class loads that jar's own {@code Premain} in a class loader of its own, and
 * calls it as the JVM would. So the jar may be of any release, and sends what its documents
 * describe.
 */
final class BrandedCopy {

  private final Class<?> premain;
  private final Instrumentation instrumentation;

  /** Null if the brand is for every server. */
  private final Set<String> classesOfItsProducts;

  /** Loads the copy without starting it. */
  BrandedCopy(AgentJar jar, Instrumentation instrumentation)
      throws IOException, ClassNotFoundException {
    ClassLoader loader =
        new URLClassLoader(new URL[] {jar.location()}, IsolatedLoader.platformLoader());
    this.premain = loader.loadClass(Premain.class.getName());
    this.instrumentation = instrumentation;
    this.classesOfItsProducts = jar.classesOfItsProducts();
  }

  /** Passes on the arguments of a {@code -javaagent} option. The first call starts the copy. */
  void premain(String arguments) throws ReflectiveOperationException {
    call("premain", arguments);
  }

  /** Passes on what was attached to the running JVM. */
  void agentmain(String arguments) throws ReflectiveOperationException {
    call("agentmain", arguments);
  }

  private void call(String method, String arguments) throws ReflectiveOperationException {
    premain
        .getMethod(method, String.class, Instrumentation.class)
        .invoke(null, arguments.isEmpty() ? null : arguments, instrumentation);
  }

  /** Whether a class, by its internal name, shows that this JVM is the vendor's to report. */
  boolean claims(String internalName) {
    return classesOfItsProducts == null || classesOfItsProducts.contains(internalName);
  }

  /** Whether the JVM has loaded a class that this copy {@linkplain #claims claims}. */
  boolean claimsThisJvm() {
    for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
      if (claims(loaded.getName().replace('.', '/'))) {
        return true;
      }
    }
    return false;
  }
}
