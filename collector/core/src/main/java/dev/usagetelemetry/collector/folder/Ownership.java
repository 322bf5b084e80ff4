package dev.usagetelemetry.collector.folder;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Sets owners and permissions so that the collector can still use its files after root has run a
 * command. On Windows, files inherit their folder's permissions instead.
 */
public final class Ownership {
  private Ownership() {}

  /**
   * Gives {@code to} the owner, group and permissions of {@code from}, the file that it will
   * replace. Failing to set them is an error only if the owners differ.
   */
  public static void copy(Path from, Path to) throws IOException {
    var view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
    if (view != null) {
      var wanted = Files.readAttributes(from, PosixFileAttributes.class);
      var own = view.readAttributes();
      try {
        if (!own.permissions().equals(wanted.permissions())) {
          view.setPermissions(wanted.permissions());
        }
        if (!own.group().equals(wanted.group())) {
          view.setGroup(wanted.group());
        }
        if (!own.owner().equals(wanted.owner())) {
          view.setOwner(wanted.owner());
        }
      } catch (FileSystemException notAllowed) {
        if (!own.owner().equals(wanted.owner())) {
          throw new IOException(
              "%s belongs to %s: run this as that user, or as root".formatted(from, wanted.owner()),
              notAllowed);
        }
      }
    }
  }

  /**
   * Makes a file or folder readable by all users, and gives it to the data folder's owner if
   * permitted. The file must contain no messages.
   */
  static void makeReadable(Path file, Path dataFolder) throws IOException {
    var view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (view != null) {
      try {
        var rights = view.readAttributes().permissions();
        rights.addAll(
            PosixFilePermissions.fromString(Files.isDirectory(file) ? "rwxr-xr-x" : "rw-r--r--"));
        view.setPermissions(rights);
        view.setOwner(Files.getOwner(dataFolder));
      } catch (FileSystemException notAllowed) {
        // Being unable to change the owner is normal, as on a volume that belongs to root and is
        // shared through its group.
      }
    }
  }
}
