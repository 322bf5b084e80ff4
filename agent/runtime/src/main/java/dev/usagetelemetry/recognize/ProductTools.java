package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Profile.Rank;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/**
 * Knows the shells, clients and launchers that come with servers, such as {@code zkCli.sh}. They
 * may run for hours in a service's container, and so have its label. A product's servers listen, so
 * a JVM without a port whose main class is of that product's project is one of its tools.
 */
public final class ProductTools {
  /** Launchers that wait for a server in another JVM, and that no profile's packages reveal. */
  private static final List<String> LAUNCHERS =
      List.of("org.eclipse.jetty.start.", "org.glassfish.admin.");

  private ProductTools() {}

  /**
   * Whether a JVM without a port runs one of them.
   *
   * @param command of the launcher: a class or a jar, then the arguments
   * @param classPath which is that jar, if the command has one
   */
  public static boolean include(String command, String classPath) throws IOException {
    var projects = new ArrayList<>(LAUNCHERS);
    var hooks = Profiles.builtIn();
    for (var product : Profiles.builtInHeaders()) {
      if (product.rank() == Rank.PRODUCT) {
        product.ownCode().forEach(code -> projects.add(Starters.projectOf(code + ".")));
        hooks.startsOf(product.id()).stream()
            .filter(Server::isOfThisProduct)
            .forEach(start -> projects.add(Starters.projectOf(start.className())));
      }
    }
    var mainClass = mainClass(command, classPath);
    return projects.stream().anyMatch((mainClass + ".")::startsWith);
  }

  private static String mainClass(String command, String classPath) throws IOException {
    if (!command.startsWith(classPath) || !new File(classPath).isFile()) {
      return command.split(" ", 2)[0];
    }
    try (var jar = new JarFile(classPath, false)) {
      var manifest = jar.getManifest();
      return manifest == null
          ? ""
          : String.valueOf(manifest.getMainAttributes().getValue(Attributes.Name.MAIN_CLASS));
    }
  }
}
