package dev.usagetelemetry.entry;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.net.URISyntaxException;
import java.security.CodeSource;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;

/**
 * Reads the files below {@code agent/} in the agent's jar, most of them from a {@link Pack} (a jar
 * entry with many files).
 *
 * <p>The first request opens the jar, without signature verification, which is slow before the JIT
 * compiler has started. The jar stays open, so that a package upgrade can safely replace the file
 * afterward.
 */
final class PackedJar {

  static final String OVERWRITTEN =
      "Usage telemetry: the agent's jar was overwritten while this JVM used it. Restart the"
          + " server.";

  private static final String BRAND = "agent/brand.properties";

  /** The folder in which a branded jar keeps the plain jar's indexes of profiles. */
  private static final String UNBRANDED = "agent/unbranded/";

  private final CodeSource source;
  private final boolean isOldJvm;

  /**
   * The bundles of files that were read from the jar, by name. A bundle that the garbage collector
   * has dropped is read again on demand.
   */
  private final Map<String, Reference<Pack>> packs = new HashMap<>();

  private JarFile jar;
  private boolean isChanged;
  private volatile boolean ignoresBrand;

  PackedJar(CodeSource source, boolean isOldJvm) {
    this.source = source;
    this.isOldJvm = isOldJvm;
  }

  /** Makes a branded jar read like the plain jar from now on, if nobody has attached it. */
  void ignoreBrandIfDetached() throws IOException {
    ZipEntry brand = open().getEntry(BRAND);
    ignoresBrand =
        brand != null && brand.getSize() != 0 && DetachedBrand.isDetached(source.getLocation());
  }

  boolean ignoresBrand() {
    return ignoresBrand;
  }

  /**
   * Reads a resource of the agent; null if there is none. A file with its own jar entry wins over a
   * bundled file, since a vendor adds such entries when branding the jar.
   */
  byte[] resource(String name) throws IOException {
    byte[] asItIs = entry((ignoresBrand ? UNBRANDED : "agent/").concat(name));
    return asItIs == null ? readPacked(name) : asItIs;
  }

  /**
   * Reads a file from the pack (a jar entry with many files) that holds it, or returns null. A JVM
   * before Java 17 gets a class's Java 8 copy if there is one.
   */
  byte[] readPacked(String name) throws IOException {
    // The classes needed at startup are bundled twice, for Java 8 and for Java 17. A JVM inflates
    // only one of the bundles.
    byte[] file = fromPack(isOldJvm ? Pack.LOWERED_STARTUP : Pack.STARTUP, name);
    if (file == null && isOldJvm && name.endsWith(".classdata")) {
      file = fromItsFolder(Pack.LOWERED.concat(name));
    }
    return file == null ? fromItsFolder(name) : file;
  }

  private byte[] fromPack(String named, String name) throws IOException {
    Pack pack = pack(named);
    return pack == null ? null : pack.file(name);
  }

  private byte[] fromItsFolder(String name) throws IOException {
    int end = Pack.endOfFolder(name);
    return end < 0 ? null : fromPack(name.substring(0, end), name.substring(end + 1));
  }

  private Pack pack(String named) throws IOException {
    synchronized (packs) {
      Reference<Pack> known = packs.get(named);
      Pack pack = known == null ? null : known.get();
      if (pack == null) {
        byte[] content = entry(Pack.entryOf(named));
        if (content == null) {
          return null;
        }
        pack = new Pack(content);
        packs.put(named, held(pack, named));
      }
      return pack;
    }
  }

  /**
   * Wraps a pack (a bundle of class files) in a weak reference. The pack for the server's start
   * gets a soft reference, so that it survives the garbage collections during that start.
   */
  private static Reference<Pack> held(Pack pack, String named) {
    return named.equals(Pack.STARTUP) || named.equals(Pack.LOWERED_STARTUP)
        ? new SoftReference<>(pack)
        : new WeakReference<>(pack);
  }

  private byte[] entry(String name) throws IOException {
    JarFile open = open();
    ZipEntry entry = open.getEntry(name);
    if (entry == null) {
      return null;
    }
    try {
      return content(open, entry);
    } catch (IOException changed) {
      warnOfOverwrite();
      throw changed;
    }
  }

  private static byte[] content(JarFile open, ZipEntry entry) throws IOException {
    byte[] bytes = new byte[(int) entry.getSize()];
    try (InputStream in = open.getInputStream(entry)) {
      int filled = 0;
      while (filled < bytes.length) {
        int more = in.read(bytes, filled, bytes.length - filled);
        if (more < 0) {
          throw new IOException("The agent jar ends in the middle of an entry");
        }
        filled += more;
      }
    }
    return bytes;
  }

  /**
   * Prints, once, that somebody has overwritten the agent's jar. The text is in this class because
   * others may no longer be loadable. Prints nothing on the attach thread, since the attaching
   * command reports the failure itself.
   */
  private void warnOfOverwrite() {
    synchronized (packs) {
      if (isChanged || Thread.currentThread().getName().equals("Attach Listener")) {
        return;
      }
      isChanged = true;
    }
    System.err.println(OVERWRITTEN);
  }

  private JarFile open() throws IOException {
    synchronized (packs) {
      if (jar == null) {
        try {
          jar = new JarFile(new File(source.getLocation().toURI().getPath()), false);
        } catch (URISyntaxException impossible) {
          throw new IOException(impossible);
        }
      }
      return jar;
    }
  }
}
