package dev.usagetelemetry.file;

import java.io.File;

/**
 * Whether a path exists. Absence has to be proven, or the agent would ignore a policy file that it
 * merely may not see: {@link File#exists} returns false for every failure.
 *
 * <p>Uses only {@code java.io}, since {@code java.nio.file} in premain would choose the file system
 * provider before the server can.
 */
public enum Presence {
  THERE("exists"),
  /**
   * The path is proven not to exist: its nearest existing parent does not contain the next name.
   */
  NOT_THERE("does not exist"),
  /**
   * The path or one of its parents is a broken link, a link into an inaccessible folder, or a file
   * in place of a folder.
   */
  LEADS_NOWHERE(
      "is a broken link or one that this user cannot follow,"
          + " or is below such a link or a file"),
  /**
   * It is unknown whether the path exists, since this process's user may not search or list a
   * parent folder.
   */
  OUT_OF_SIGHT("is in a folder that this user cannot access");

  private final String words;

  Presence(String words) {
    this.words = words;
  }

  public String description() {
    return words;
  }

  public static Presence of(File path) {
    if (path.exists()) {
      return THERE;
    }
    File child = path.getAbsoluteFile();
    File parent = child.getParentFile();
    while (parent != null && !parent.isDirectory()) {
      child = parent;
      parent = child.getParentFile();
    }
    if (parent == null) {
      // The path is on a Windows drive that this machine does not have. Other systems always have a
      // root.
      return NOT_THERE;
    }
    if (!parent.canExecute()) {
      return OUT_OF_SIGHT;
    }
    return inFolder(parent, child.getName());
  }

  private static Presence inFolder(File folder, String name) {
    String[] names = folder.list();
    if (names == null) {
      return OUT_OF_SIGHT;
    }
    for (String each : names) {
      if (each.equals(name)) {
        return LEADS_NOWHERE;
      }
    }
    return NOT_THERE;
  }
}
