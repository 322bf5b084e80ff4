package dev.usagetelemetry.file;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a file is writable by arbitrary local users. It uses {@code java.nio.file}, so it
 * must not run before the server has started.
 */
public final class FileWriters {

  private static final int SEARCHABLE_BY_OTHERS = 1;
  private static final int WRITABLE_BY_OTHERS = 2;
  private static final int STICKY = 1 << 9;

  private static final Set<AclEntryPermission> CHANGES =
      Set.of(
          AclEntryPermission.WRITE_DATA,
          AclEntryPermission.APPEND_DATA,
          AclEntryPermission.WRITE_ACL,
          AclEntryPermission.WRITE_OWNER);

  private FileWriters() {}

  /**
   * Returns whether arbitrary local users could have written or replaced the file, or true if that
   * cannot be found out. On Windows, any writer who is not an administrator makes it true.
   */
  public static boolean isWritableByAnybody(File file) {
    try {
      var path = file.toPath().toAbsolutePath();
      return File.separatorChar == '\\'
          ? !writersOnWindows(systemFile()).containsAll(writersOnWindows(path))
          : isOpenOnUnix(path, Mounts.ofThisProcess());
    } catch (IOException | RuntimeException unknown) {
      return true;
    }
  }

  /**
   * Returns whether arbitrary local users can write or replace the file. Checks a link as well as
   * its target, since whoever can replace a link can point it elsewhere.
   */
  static boolean isOpenOnUnix(Path file, Mounts mounts) throws IOException {
    return isReplaceable(file, mounts) || isReplaceable(file.toRealPath(), mounts);
  }

  /**
   * Returns whether arbitrary local users can write the file, or replace it through a parent
   * folder. In a sticky folder such as /tmp only the owner may replace a file, so it is safe there
   * if root or this process's user owns it.
   */
  private static boolean isReplaceable(Path file, Mounts mounts) throws IOException {
    // A world-writable file is unsafe even on a read-only mount, since it can be changed from
    // outside the container.
    if ((mode(file) & WRITABLE_BY_OTHERS) != 0) {
      return true;
    }
    var child = file;
    for (var folder = file.getParent(); folder != null; folder = folder.getParent()) {
      if (isWritableByOthers(folder, mounts)
          && ((mode(folder) & STICKY) == 0 || !isRootsOrOurs(child))) {
        return true;
      }
      child = folder;
    }
    return false;
  }

  /**
   * Returns whether other users can write into a folder. Its permissions grant nothing on a
   * read-only mount, such as a ConfigMap's mode 777, unless others can also reach the folder
   * through a writable mount.
   */
  private static boolean isWritableByOthers(Path path, Mounts mounts) throws IOException {
    if ((mode(path) & WRITABLE_BY_OTHERS) == 0) {
      return false;
    }
    var real = path.toRealPath();
    if (!mounts.isReadOnly(real)) {
      return true;
    }
    for (var alias : mounts.writableAliasesOf(real)) {
      if (isReachableByOthers(alias.getParent())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether other users may traverse a folder and all its parents. Checks from the root
   * down, since this process may be unable to look into a closed folder too.
   */
  private static boolean isReachableByOthers(@Nullable Path folder) throws IOException {
    return folder == null
        || (isReachableByOthers(folder.getParent()) && (mode(folder) & SEARCHABLE_BY_OTHERS) != 0);
  }

  private static int mode(Path path) throws IOException {
    return (Integer) Files.getAttribute(path, "unix:mode");
  }

  /**
   * Returns whether root or, on Linux, this process's user owns the path. Compares numeric ids,
   * since a name would be looked up, maybe in a directory service.
   */
  private static boolean isRootsOrOurs(Path path) throws IOException {
    var owner = Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    var self = Paths.get("/proc/self");
    return owner.equals(0)
        || (Files.exists(self) && owner.equals(Files.getAttribute(self, "unix:uid")));
  }

  /**
   * Returns Windows's hosts file. Its writers are taken to be the administrators, since the names
   * of their groups differ by language, and they can redirect every connection anyway.
   */
  private static Path systemFile() {
    return Paths.get(String.valueOf(System.getenv("SystemRoot")), "System32/drivers/etc/hosts");
  }

  /**
   * Returns who may write a file on Windows. The owner is included, since the owner can change the
   * access control list.
   */
  private static Set<UserPrincipal> writersOnWindows(Path file) throws IOException {
    var view = Files.getFileAttributeView(file, AclFileAttributeView.class);
    var writers = new HashSet<UserPrincipal>();
    writers.add(view.getOwner());
    for (var entry : view.getAcl()) {
      if (entry.type() == AclEntryType.ALLOW
          && !Collections.disjoint(entry.permissions(), CHANGES)) {
        writers.add(entry.principal());
      }
    }
    return writers;
  }
}
