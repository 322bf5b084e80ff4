package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.reflect.EndedLoaders;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * Finds the class file of a class that is not loaded yet, in a plugin or module that has a class
 * loader of its own. A module of which no class is loaded cannot be found.
 */
final class ModuleClassFiles {

  /**
   * The fewest segments with which a package name identifies one module, as in {@code
   * com.example.reports}. Unrelated projects may share shorter names.
   */
  private static final int SEGMENTS_OF_A_MODULE = 3;

  private final JvmClasses jvm;
  private final Collection<String> hooked;
  private Class<?> @Nullable [] loaded;

  ModuleClassFiles(JvmClasses jvm, Collection<String> hooked) {
    this.jvm = jvm;
    this.hooked = hooked;
  }

  /** Returns the class file, or null if no class loader of a related loaded class has it. */
  byte @Nullable [] find(String className) {
    if (loaded == null) {
      loaded = jvm.loaded();
    }
    Set<ClassLoader> asked = Collections.newSetFromMap(new IdentityHashMap<>());
    for (var type : loaded) {
      var loader = type.getClassLoader();
      if (loader != null && isNear(type.getName(), className) && asked.add(loader)) {
        var file = read(loader, className.replace('.', '/') + ".class");
        if (file != null) {
          return file;
        }
      }
    }
    return null;
  }

  /**
   * Returns whether a loaded class may belong to the wanted class's module, because their packages
   * are closely related or the profile hooks the loaded class.
   */
  private boolean isNear(String name, String wanted) {
    var own = packageOf(wanted);
    var above = packageOf(own);
    var isModule = above.split("\\.", -1).length >= SEGMENTS_OF_A_MODULE;
    return name.startsWith((isModule ? above : own) + ".")
        || (name.indexOf('.') > 0 && wanted.startsWith(packageOf(name) + "."))
        || hooked.contains(name);
  }

  private static String packageOf(String name) {
    return name.substring(0, Math.max(name.lastIndexOf('.'), 0));
  }

  private static byte @Nullable [] read(ClassLoader loader, String file) {
    try {
      if (loader instanceof URLClassLoader ofUrls) {
        // Read the loader's URLs directly: the class loader of an undeployed application would
        // complain in Tomcat's log.
        return read(ofUrls.getURLs(), file);
      }
      try (var in = EndedLoaders.includes(loader) ? null : loader.getResourceAsStream(file)) {
        return in == null ? null : in.readAllBytes();
      }
    } catch (IOException | URISyntaxException | RuntimeException closedOrGone) {
      return null;
    }
  }

  private static byte @Nullable [] read(URL[] places, String file)
      throws IOException, URISyntaxException {
    for (var place : places) {
      if (!place.getProtocol().equals("file")) {
        continue;
      }
      var root = new File(place.toURI());
      if (new File(root, file).isFile()) {
        try (var in = new File(root, file).toURI().toURL().openStream()) {
          return in.readAllBytes();
        }
      } else if (root.isFile()) {
        try (var jar = new ZipFile(root)) {
          var entry = jar.getEntry(file);
          if (entry != null) {
            return jar.getInputStream(entry).readAllBytes();
          }
        }
      }
    }
    return null;
  }
}
