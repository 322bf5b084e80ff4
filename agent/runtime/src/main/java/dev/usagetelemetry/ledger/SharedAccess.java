package dev.usagetelemetry.ledger;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashSet;

/**
 * Gives the files that the agent creates beside a ledger the ledger's group and permissions. With
 * this process's defaults, another user might be unable to write them, or able to read what the
 * operator has protected.
 */
final class SharedAccess {

  private SharedAccess() {}

  /**
   * Creates a file with the group and permissions of a model file, plus read and write for its
   * owner, or sets these on an existing empty file. Gives up silently if the model does not exist
   * or this user lacks the rights.
   */
  static void createLike(Path model, Path file) {
    try {
      var wanted = Files.readAttributes(model, PosixFileAttributes.class);
      if (!wanted.isRegularFile()) {
        return;
      }
      create(file);
      var view = Files.getFileAttributeView(file, PosixFileAttributeView.class, NOFOLLOW_LINKS);
      var now = view.readAttributes();
      if (!now.isRegularFile() || now.size() > 0) {
        return;
      }
      // Use the group's numeric id, since its name would be looked up, maybe in a directory
      // service.
      var group = Files.getAttribute(model, "unix:gid");
      if (!group.equals(Files.getAttribute(file, "unix:gid", NOFOLLOW_LINKS))) {
        Files.setAttribute(file, "unix:gid", group, NOFOLLOW_LINKS);
      }
      // Let the new file's owner, this user, read and write it: the model file may allow that only
      // to its group.
      var permissions = new HashSet<>(wanted.permissions());
      permissions.add(PosixFilePermission.OWNER_READ);
      permissions.add(PosixFilePermission.OWNER_WRITE);
      if (!now.permissions().equals(permissions)) {
        view.setPermissions(permissions);
      }
    } catch (IOException | UnsupportedOperationException notPossible) {
      // The model file is missing, this user lacks the rights, or this is Windows, where a file
      // inherits its folder's permissions.
    }
  }

  private static void create(Path file) throws IOException {
    try {
      Files.createFile(file);
    } catch (FileAlreadyExistsException byAnotherWriter) {
      // The caller still corrects the permissions of the existing file, which may be set for one
      // user only.
    }
  }
}
