package dev.usagetelemetry.classpath;

import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.io.File;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads manifests and properties files as they were when the server loaded them, since after an
 * upgrade without a restart, the files describe code that does not run. Null means that a value is
 * missing. A value that cannot be known any more is a {@link ReadingFailed#withheld}.
 *
 * <p>Nothing is read during the server's start. Instead, a value from a jar is remembered when it
 * is first read, and a file that has changed before that is not believed.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
public final class LoadedFacts {

  private static final String VERSION = "Implementation-Version";
  private static final String CHANGED = "is in a file that has changed since the start";

  /** The values that were read so far, stored in their class so that they go with its loader. */
  private final ClassValue<Map<String, Optional<String>>> remembered =
      new ClassValue<>() {
        @Override
        protected Map<String, Optional<String>> computeValue(Class<?> type) {
          return new ConcurrentHashMap<>(2);
        }
      };

  private final ToLongFunction<Class<?>> inUseSince;

  /**
   * Creates the reader for one server.
   *
   * @param inUseSince the time by which the files of a class's loader were in place, in
   *     milliseconds since the epoch; {@link Long#MAX_VALUE} if it is unknown
   */
  public LoadedFacts(ToLongFunction<Class<?>> inUseSince) {
    this.inUseSince = inUseSince;
  }

  /** Returns a main attribute in the manifest of the jar or application that a class came from. */
  public @Nullable String manifest(Class<?> of, String key, JvmClasses jvm) {
    var known = remembered.get(of).get(key);
    // A value that was missing is read again, since the cause may have been a passing error.
    if (known != null && known.isPresent()) {
      return known.get();
    }
    var file = ClassPathFacts.fileOfManifest(of);
    var onDisk = ClassPathFacts.manifest(of, key);
    if (file == null || isFolderWithoutManifest(file)) {
      return onDisk == null ? null : remember(of, key, onDisk);
    } else if (file.exists() && !hasChanged(file, of, onDisk) && !hasOtherVersionOnDisk(of, jvm)) {
      return remember(of, key, onDisk);
    }
    var loaded = isPackageFromOwnJar(of, jvm) ? ofPackage(of, key) : null;
    if (loaded == null && known == null) {
      throw ReadingFailed.withheld(CHANGED);
    }
    return loaded;
  }

  /** Returns whether this is a folder of classes, or the place of a folder's missing manifest. */
  private static boolean isFolderWithoutManifest(File file) {
    return file.isDirectory() || (file.getName().equals("MANIFEST.MF") && !file.exists());
  }

  /** Returns the value of a key in a properties file that the loader of {@code near} finds. */
  public @Nullable String resource(Class<?> near, String path, String key, JvmClasses jvm) {
    var name = path + "\n" + key;
    var known = remembered.get(near).get(name);
    var url = ClassPathFacts.findResource(near, path);
    // A file outside a jar may be a configuration that the server reads again, so a remembered
    // value counts only as long as that file agrees.
    if (known != null && (url == null || !url.getProtocol().equals("file"))) {
      return known.orElse(null);
    }
    var value = ClassPathFacts.resource(near, path, key);
    var file = url == null ? null : ChangedFiles.behind(url);
    var isChanged =
        known != null
            ? !known.equals(Optional.ofNullable(value))
            : file != null
                && (hasChanged(file, near, value)
                    || (file.equals(ClassPathFacts.fileOfManifest(near))
                        && hasOtherVersionOnDisk(near, jvm)));
    if (isChanged) {
      throw ReadingFailed.withheld(CHANGED);
    }
    return url == null ? value : remember(near, name, value);
  }

  /**
   * Returns whether a file has changed since a class's loader began to use it. A new owner or mode
   * looks like a change too, so a version that is also in the jar's name is still believed.
   */
  private boolean hasChanged(File file, Class<?> loaded, @Nullable String valueInFile) {
    return !file.getName().endsWith("-" + valueInFile + ".jar")
        && ChangedFiles.hasChangedSince(file, inUseSince.applyAsLong(loaded));
  }

  private @Nullable String remember(Class<?> type, String name, @Nullable String value) {
    remembered.get(type).put(name, Optional.ofNullable(value));
    return value;
  }

  /**
   * Returns whether the jar of a class now states another version than the JVM has noted for the
   * class's package. This also notices an old folder that was moved into place.
   */
  private static boolean hasOtherVersionOnDisk(Class<?> type, JvmClasses jvm) {
    var loaded = ofPackage(type, VERSION);
    var onDisk = loaded == null ? null : ClassPathFacts.manifestOfPackage(type, VERSION);
    return onDisk != null && !onDisk.equals(loaded) && isPackageFromOwnJar(type, jvm);
  }

  /**
   * Returns false if the attributes of a class's package may be from another jar. The JVM takes
   * them from the first jar that has the package, and on Java 8 even from a parent loader's.
   */
  private static boolean isPackageFromOwnJar(Class<?> type, JvmClasses jvm) {
    var location = ClassPathFacts.location(type);
    var prefix = type.getPackageName();
    return Arrays.stream(jvm.loaded())
        .filter(other -> other.getName().startsWith(prefix))
        .filter(other -> other.getPackage() == type.getPackage())
        .map(ClassPathFacts::location)
        .allMatch(other -> other.isEmpty() || other.equals(location));
  }

  /** Returns one of the six attributes that the JVM keeps when it defines a package. */
  private static @Nullable String ofPackage(Class<?> type, String key) {
    var defined = type.getPackage();
    if (defined == null) {
      return null;
    }
    return switch (key.toLowerCase(Locale.ROOT)) {
      case "implementation-title" -> defined.getImplementationTitle();
      case "implementation-vendor" -> defined.getImplementationVendor();
      case "implementation-version" -> defined.getImplementationVersion();
      case "specification-title" -> defined.getSpecificationTitle();
      case "specification-vendor" -> defined.getSpecificationVendor();
      case "specification-version" -> defined.getSpecificationVersion();
      default -> null;
    };
  }
}
