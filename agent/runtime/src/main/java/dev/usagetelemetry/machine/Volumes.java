package dev.usagetelemetry.machine;

import dev.usagetelemetry.file.Mounts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;

public final class Volumes {

  private Volumes() {}

  /**
   * Returns the total size in bytes of the directories' volumes, each counted once; 0 if any size
   * is unknown, since a partial sum would pass for the total.
   */
  public static long totalSpace(List<File> directories) throws IOException {
    if (directories.size() == 1) {
      return totalSpace(directories.get(0));
    }
    var mounts = Mounts.ofThisProcess();
    var counted = new HashSet<Object>();
    var total = 0L;
    for (var directory : directories) {
      var size = totalSpace(directory);
      if (size <= 0) {
        return 0;
      } else if (counted.add(volumeOf(directory.toPath().toRealPath(), mounts))) {
        total = Math.addExact(total, size);
      }
    }
    return total;
  }

  /**
   * Returns the size of a directory's volume in bytes; 0 if it is unknown. Avoids {@code
   * FileStore}, which needs a mount point that a chroot may lack.
   */
  private static long totalSpace(File directory) {
    return directory.exists() ? directory.getTotalSpace() : 0;
  }

  /**
   * Returns a value that identifies a directory's volume, wherever that is mounted. Prefers Linux's
   * list of mounts to the file's device number, which differs for each Btrfs subvolume.
   */
  private static Object volumeOf(Path directory, Mounts mounts) throws IOException {
    var device = mounts.deviceOf(directory);
    if (device.isPresent()) {
      return device.get();
    }
    return directory.getFileSystem().supportedFileAttributeViews().contains("unix")
        ? Files.getAttribute(directory, "unix:dev")
        : Files.getFileStore(directory);
  }
}
