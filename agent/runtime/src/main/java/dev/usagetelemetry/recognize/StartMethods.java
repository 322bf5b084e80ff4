package dev.usagetelemetry.recognize;

import dev.usagetelemetry.instrument.HookSite;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.JvmClasses;
import java.net.URLClassLoader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the methods that would signal a product's start exist in the version that this JVM
 * has.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class StartMethods {
  private static final String APACHE = "org.apache.";

  private final List<Hook> starts;
  private final @Nullable Server server;
  private final JvmClasses jvm;

  /**
   * Creates the check for one product.
   *
   * @param server null if none of the product's hooked classes is loaded
   */
  StartMethods(List<Hook> starts, @Nullable Server server, JvmClasses jvm) {
    this.starts = starts;
    this.server = server;
    this.jvm = jvm;
  }

  /**
   * Returns whether this version of the product is known to have none of the methods that would
   * signal its start.
   *
   * @param isAlone true if no known server reports in this JVM. Only then is a missing class
   *     evidence, and otherwise only a loaded class without the method
   */
  boolean areMissing(boolean isAlone, String mainClass) {
    var hasLoadedCode = server != null && server.hasLoadedCode();
    var lacksMethod = server != null && server.lacksStartMethod();
    var loader = loader();
    var lacksClass =
        isAlone && seesAllOfAProduct(loader) && (hasLoadedCode || isOfOneProject(mainClass));
    return (lacksMethod || lacksClass) && !couldStart(loader);
  }

  /**
   * Returns whether the main class has the same project prefix, such as {@code org.apache.pulsar.},
   * as a class that signals the product's start. A profile may also list another project's code as
   * its own, as Pulsar's lists BookKeeper.
   */
  private boolean isOfOneProject(String mainClass) {
    var names = mainClass.startsWith(APACHE) ? APACHE.length() : 0;
    var project = mainClass.substring(0, mainClass.indexOf('.', names) + 1);
    for (var hook : starts) {
      if (hook.className().startsWith(project)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a class that this loader cannot find is really missing. In a module system, the
   * class may just be in another module.
   */
  private static boolean seesAllOfAProduct(@Nullable ClassLoader loader) {
    return loader == ClassLoader.getSystemClassLoader() || loader instanceof URLClassLoader;
  }

  private boolean couldStart(@Nullable ClassLoader loader) {
    for (var hook : starts) {
      if ((server == null || server.couldBeDue(hook)) && HookSite.exists(hook, loader)) {
        return true;
      }
    }
    return false;
  }

  private @Nullable ClassLoader loader() {
    if (server != null) {
      var loaded = jvm.loaded();
      for (var hook : server.hooks()) {
        var hooked = JvmClasses.ofName(hook.className(), loaded);
        if (hooked != null && Server.isOfThisProduct(hook)) {
          return hooked.getClassLoader();
        }
      }
    }
    return ClassLoader.getSystemClassLoader();
  }
}
