package dev.usagetelemetry.file;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Tells whether any local user could have written a file. It uses {@code java.nio.file}, so it must
 * not run before the server has started.
 */
public final class FileWriters {

  private static final int WRITABLE_BY_OTHERS = 2;
  private static final int STICKY = 1 << 9;

  private static final Set<AclEntryPermission> CHANGES =
      Set.of(
          AclEntryPermission.WRITE_DATA,
          AclEntryPermission.APPEND_DATA,
          AclEntryPermission.WRITE_ACL,
          AclEntryPermission.WRITE_OWNER);

  private FileWriters() {}

  /** Also true if that cannot be found out. */
  public static boolean mayBeAnybody(File file) {
    try {
      var path = file.toPath().toAbsolutePath();
      return File.separatorChar == '\\'
          ? !writersOnWindows(systemFile()).containsAll(writersOnWindows(path))
          : isOpenOnUnix(path) || isOpenOnUnix(path.toRealPath());
    } catch (IOException | RuntimeException unknown) {
      return true;
    }
  }

  /**
   * In a sticky folder such as /tmp, everybody may create a file, but only its owner replace it.
   */
  private static boolean isOpenOnUnix(Path file) throws IOException {
    if ((mode(file) & WRITABLE_BY_OTHERS) != 0) {
      return true;
    }
    var child = file;
    for (var folder = file.getParent(); folder != null; folder = folder.getParent()) {
      if ((mode(folder) & WRITABLE_BY_OTHERS) != 0
          && ((mode(folder) & STICKY) == 0 || !isRootsOrOurs(child))) {
        return true;
      }
      child = folder;
    }
    return false;
  }

  private static int mode(Path path) throws IOException {
    return (Integer) Files.getAttribute(path, "unix:mode");
  }

  /** By numbers: a user's name would be looked up, maybe in a directory service. */
  private static boolean isRootsOrOurs(Path path) throws IOException {
    var owner = Files.getAttribute(path, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    var self = Path.of("/proc/self");
    return owner.equals(0)
        || (Files.exists(self) && owner.equals(Files.getAttribute(self, "unix:uid")));
  }

  /**
   * Whoever may write this file is an administrator, and can redirect every connection anyway. The
   * names of their groups differ with the language of Windows.
   */
  private static Path systemFile() {
    return Path.of(String.valueOf(System.getenv("SystemRoot")), "System32/drivers/etc/hosts");
  }

  /** The owner counts, since it can change the list. */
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
