package dev.usagetelemetry.collector.duckdb;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A class loader for machines whose temporary folder is read-only or mounted {@code noexec}.
 * DuckDB's driver unpacks its native library there, and a running JVM cannot change that folder.
 * This loader hides the library in the jar, so the driver asks the loader for a file, which is
 * unpacked in the data folder (collector/contributing/decisions/0023).
 */
public final class LibraryLoader extends URLClassLoader {

  /**
   * The system property with the path to which the native library is unpacked. A static field would
   * not work, because this loader has its own copies of the collector's classes.
   */
  static final String FILE = "dev.usagetelemetry.collector.library";

  static {
    registerAsParallelCapable();
  }

  /**
   * Creates a loader that loads its own copies of the classes on the class path of {@code usual}.
   */
  public LibraryLoader(URLClassLoader usual) {
    super(usual.getURLs(), ClassLoader.getPlatformClassLoader());
  }

  /** Returns whether the system's temporary folder is read-only or forbids executable files. */
  public static boolean isNeeded() {
    try {
      var probe = Files.createTempFile("telemetry", ".so");
      try {
        return !probe.toFile().setExecutable(true) || !Files.isExecutable(probe);
      } finally {
        Files.delete(probe);
      }
    } catch (IOException readOnly) {
      return true;
    }
  }

  @Override
  public @Nullable URL getResource(String name) {
    return name.startsWith("libduckdb_java") ? null : super.getResource(name);
  }

  @Override
  protected @Nullable String findLibrary(String name) {
    if (!name.equals("duckdb_java")) {
      return null;
    }
    var file = Path.of(System.getProperty(FILE));
    try (var in = findResource(String.valueOf(file.getFileName())).openStream()) {
      Files.createDirectories(requireNonNull(file.getParent()));
      Files.copy(in, file);
      // Fail here, because DuckDB's driver would print a stack trace for a library that it cannot
      // load.
      if (!file.toFile().setExecutable(true) || !Files.isExecutable(file)) {
        throw new IOException("the folder of the data does not allow programs either");
      }
      return file.toAbsolutePath().toString();
    } catch (IOException unusable) {
      throw new UncheckedIOException(unusable);
    }
  }
}
