package dev.usagetelemetry.classpath;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/** Finds out whether a JVM could load any of some classes, without loading one. */
public final class ClassFileSearch {

  /** How deep the search goes into archives: to a jar in a war in a jar of the class path. */
  private static final int MAX_NESTING = 2;

  private final List<String> files;

  public ClassFileSearch(Collection<String> classNames) {
    this.files = classNames.stream().map(name -> name.replace('.', '/') + ".class").toList();
  }

  /**
   * Returns whether one of these loaders finds such a class file, or a jar of the class path has it
   * in a nested archive, for which a launcher may create a loader later. True if that is unknown.
   */
  public boolean mayFind(String classPath, Collection<ClassLoader> loaders) {
    try {
      for (var entry : classPath.split(File.pathSeparator, -1)) {
        if (new File(entry).isFile() && isInJar(entry)) {
          return true;
        }
      }
      return loaders.stream()
          .anyMatch(loader -> files.stream().anyMatch(file -> loader.getResource(file) != null));
    } catch (IOException | RuntimeException unknown) {
      return true;
    }
  }

  private boolean isInJar(String path) throws IOException {
    ZipFile jar;
    try {
      jar = new ZipFile(path);
    } catch (IOException noJar) {
      return false; // The JVM skips such a file too.
    }
    try (jar) {
      // One entry at a time, since a list of a large jar's entries could fill the host's heap.
      for (var entries = jar.entries(); entries.hasMoreElements(); ) {
        var entry = entries.nextElement();
        var name = entry.getName();
        if (isSought(name) || (isArchive(name) && isInNested(jar.getInputStream(entry), 1))) {
          return true;
        }
      }
      return false;
    }
  }

  /** Searches an archive in an archive. The stream stays open, since it may be the outer one's. */
  private boolean isInNested(InputStream archive, int nesting) throws IOException {
    var entries = new ZipInputStream(archive);
    for (var entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
      var name = entry.getName();
      if (isSought(name)
          || (isArchive(name) && (nesting == MAX_NESTING || isInNested(entries, nesting + 1)))) {
        return true;
      }
    }
    return false;
  }

  private boolean isSought(String entry) {
    return files.stream().anyMatch(entry::endsWith);
  }

  private static boolean isArchive(String entry) {
    return entry.endsWith(".jar") || entry.endsWith(".war");
  }
}
