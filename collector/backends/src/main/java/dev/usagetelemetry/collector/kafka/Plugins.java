package dev.usagetelemetry.collector.kafka;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Loads the classes that Kafka's client properties name, such as a cloud provider's login module.
 */
public final class Plugins {

  private Plugins() {}

  /**
   * Returns a class loader that adds the given jars to the collector's classes.
   *
   * @param paths jars, or folders of jars
   */
  public static ClassLoader in(List<Path> paths) throws IOException {
    var jars = new ArrayList<URL>();
    for (var path : paths) {
      if (Files.isDirectory(path)) {
        try (var files = Files.list(path)) {
          for (var jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
            jars.add(jar.toUri().toURL());
          }
        }
      } else {
        jars.add(path.toRealPath().toUri().toURL());
      }
    }
    var own = Plugins.class.getClassLoader();
    return jars.isEmpty() ? own : new URLClassLoader(jars.toArray(URL[]::new), own);
  }
}
