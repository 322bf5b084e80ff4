package dev.usagetelemetry.entry;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;

/**
 * Recognizes a vendor's jar that nobody has attached. The JVM takes {@link Premain} from the class
 * path first, so a {@code -javaagent} option for a plain jar runs a branded jar in {@code lib/*}.
 */
final class DetachedBrand {

  private static final String JAVA_AGENT = "-javaagent:";

  private DetachedBrand() {}

  /**
   * Returns whether a branded jar only lies on the class path, since all jars of this agent that
   * the JVM's options attach are plain. False if that is unclear, as after an attach at run time.
   */
  static boolean isDetached(URL brandedJar) {
    try {
      return Premain.LOADED_AT_RUN_TIME.isEmpty()
          && mayBeOnClassPathBesideAnother(brandedJar)
          && attachOnlyPlainJars(ManagementFactory.getRuntimeMXBean().getInputArguments());
    } catch (IOException | URISyntaxException | RuntimeException | LinkageError unclear) {
      return false;
    }
  }

  /**
   * Rules out the usual cases without the many classes that list the JVM's options. The JVM adds
   * attached jars behind the class path, and not to the property {@code java.class.path}.
   */
  private static boolean mayBeOnClassPathBesideAnother(URL jar)
      throws IOException, URISyntaxException {
    List<URL> all = Collections.list(Premain.classFileInEachJar());
    String name = new File(jar.toURI().getPath()).getName();
    return all.size() > 1
        && (all.get(0).getFile().startsWith(jar.toString())
            || System.getProperty("java.class.path", "").contains(name));
  }

  private static boolean attachOnlyPlainJars(List<String> options) throws IOException {
    boolean hasPlainJar = false;
    for (String option : options) {
      if (option.startsWith(JAVA_AGENT)) {
        String path = option.substring(JAVA_AGENT.length()).split("=", 2)[0];
        try (JarFile jar = new JarFile(path, false)) {
          if (startsThisAgent(jar.getManifest())) {
            ZipEntry brand = jar.getEntry("agent/brand.properties");
            if (brand == null || brand.getSize() != 0) {
              return false;
            }
            hasPlainJar = true;
          }
        }
      } else if (option.startsWith("-agent") && option.contains("instrument")) {
        // -agentlib:instrument=JAR is another way to write -javaagent:JAR.
        return false;
      }
    }
    return hasPlainJar;
  }

  private static boolean startsThisAgent(Manifest manifest) {
    return manifest != null
        && Premain.class.getName().equals(manifest.getMainAttributes().getValue("Premain-Class"));
  }
}
