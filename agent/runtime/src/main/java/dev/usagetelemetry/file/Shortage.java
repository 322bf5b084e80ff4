package dev.usagetelemetry.file;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import org.jspecify.annotations.Nullable;

/**
 * What the JVM cannot spare for a message, which loads up to 2,000 classes. A class of the JDK that
 * finds no file descriptor stays broken for the server too, and a full metaspace ends the server.
 */
public enum Shortage {
  DESCRIPTORS("file descriptors"),
  METASPACE("metaspace");

  /** The first message takes about 10 MB, and the server must be able to grow afterward. */
  public static final int MEGABYTES_FOR_FIRST_MESSAGE = 16;

  /** A later message may be the first to load TLS. */
  public static final int MEGABYTES_FOR_LATER_MESSAGE = 4;

  public static final int MEGABYTES_FOR_STATUS = 2;

  private static final int SPARE_DESCRIPTORS = 16;

  /** The space for classes is a part of the metaspace, and takes at most a fourth of the need. */
  private static final int PARTS_OF_CLASS_SPACE = 4;

  private final String resource;

  Shortage(String resource) {
    this.resource = resource;
  }

  public String resource() {
    return resource;
  }

  /** Returns what the JVM is short of; null if it can spare descriptors and this much metaspace. */
  public static @Nullable Shortage find(int megabytes) {
    // The descriptors come first, since the JDK opens a library to look at the metaspace.
    if (!hasDescriptors()) {
      return DESCRIPTORS;
    }
    return hasMetaspace((long) megabytes << 20) ? null : METASPACE;
  }

  /** Tries the descriptors, since counting them would load classes. Windows has no such limit. */
  private static boolean hasDescriptors() {
    var device = new File("/dev/null");
    return !device.canRead() || canOpen(device, SPARE_DESCRIPTORS);
  }

  @SuppressWarnings("try") // The stream only takes a descriptor.
  private static boolean canOpen(File device, int times) {
    try (var unused = new FileInputStream(device)) {
      return times == 1 || canOpen(device, times - 1);
    } catch (IOException full) {
      return false;
    }
  }

  private static boolean hasMetaspace(long bytes) {
    try {
      for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
        var isClassSpace = pool.getName().equals("Compressed Class Space");
        var usage = isClassSpace || pool.getName().equals("Metaspace") ? pool.getUsage() : null;
        var needed = isClassSpace ? bytes / PARTS_OF_CLASS_SPACE : bytes;
        if (usage != null && usage.getMax() > 0 && usage.getMax() - taken(usage) < needed) {
          return false;
        }
      }
      return true;
    } catch (LinkageError withoutJavaManagement) {
      return true;
    }
  }

  /**
   * Returns the bytes that new classes cannot have. Each class loader reserves more than it uses,
   * but most of a nearly empty metaspace was freed by unloaded classes, and stays committed before
   * Java 16.
   */
  private static long taken(MemoryUsage usage) {
    return Math.min(usage.getCommitted(), 2 * usage.getUsed());
  }
}
