package dev.usagetelemetry.collector.kafka;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Loads the classes that a client's properties name, such as the login module of a cloud. */
public final class Plugins {

  private Plugins() {}

  /**
   * A loader for more jars.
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
