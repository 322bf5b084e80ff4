package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Keeps the files usable for the collector when root runs a command. On Windows, a file inherits
 * the rights of its folder.
 */
final class Ownership {
  private Ownership() {}

  /** Gives a file the owner and the rights of the one that it is to replace. */
  static void copy(Path from, Path to) throws IOException {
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
   * For a new file or folder without messages: all may read it, and it is the data folder's owner's
   * if this user may give it away.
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
        // As on a volume that belongs to root and is shared through its group.
      }
    }
  }
}
