package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Profile.Rank;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/**
 * Recognizes the shells, clients and launchers that come with servers, such as {@code zkCli.sh}.
 * They may run for hours in a service's container, and must not be mistaken for a service without a
 * port.
 */
public final class ProductTools {
  /**
   * The packages of launchers that only wait for a server in another JVM. No profile names them.
   */
  private static final List<String> LAUNCHERS =
      List.of("org.eclipse.jetty.start.", "org.glassfish.admin.");

  private ProductTools() {}

  /**
   * Returns whether a JVM without a port runs a shell, client or launcher of a known product,
   * judging by its main class.
   *
   * @param command the launcher's command: a class or a jar, then the arguments
   * @param classPath the class path, which is just that jar if the command names a jar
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
