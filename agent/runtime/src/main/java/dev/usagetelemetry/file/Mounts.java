package dev.usagetelemetry.file;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The mounts of this process, as Linux lists them in {@code /proc/self/mountinfo}. */
public final class Mounts {
  /**
   * One mount.
   *
   * @param device identifies the file system
   * @param root the folder of that file system that is mounted at {@code point}
   */
  private record Mount(String device, Path root, Path point, boolean isReadOnly) {}

  private final List<Mount> mounts = new ArrayList<>();

  /** Reads a table in the format of proc_pid_mountinfo(5). */
  Mounts(String table) {
    for (var line : table.split("\n", -1)) {
      var fields = line.split(" ", -1);
      if (fields.length >= 10) {
        var options = "," + fields[5] + "," + fields[fields.length - 1] + ",";
        mounts.add(
            new Mount(fields[2], path(fields[3]), path(fields[4]), options.contains(",ro,")));
      }
    }
  }

  /** Reads this process's mounts; none on a system without {@code /proc/self/mountinfo}. */
  public static Mounts ofThisProcess() {
    try {
      return new Mounts(SystemFile.text(new File("/proc/self/mountinfo")));
    } catch (IOException | InvalidPathException unknown) {
      return new Mounts("");
    }
  }

  /**
   * Decodes a path from the mount table, where the kernel writes white space and backslashes as
   * octal escapes.
   */
  private static Path path(String field) {
    var bytes =
        field
            .replace("\\040", " ")
            .replace("\\011", "\t")
            .replace("\\012", "\n")
            .replace("\\134", "\\");
    return Paths.get(
        new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
  }

  boolean isReadOnly(Path real) {
    return mountOf(real).filter(Mount::isReadOnly).isPresent();
  }

  /**
   * Returns the device number ({@code major:minor}) of the file system that holds a path; empty if
   * no mount contains it. The path must have its links resolved.
   */
  public Optional<String> deviceOf(Path real) {
    return mountOf(real).map(Mount::device);
  }

  /** Returns the paths that lead to the same file through a writable mount. */
  List<Path> writableAliasesOf(Path real) {
    var aliases = new ArrayList<Path>();
    var own = mountOf(real).orElseThrow();
    var inFileSystem = own.root.resolve(own.point.relativize(real));
    for (var other : mounts) {
      if (!other.isReadOnly
          && other.device.equals(own.device)
          && inFileSystem.startsWith(other.root)) {
        var alias = other.point.resolve(other.root.relativize(inFileSystem));
        if (mountOf(alias).equals(Optional.of(other))) {
          aliases.add(alias);
        }
      }
    }
    return aliases;
  }

  /**
   * Returns the deepest mount that contains a path. Of several mounts at one point, the last hides
   * the others.
   */
  private Optional<Mount> mountOf(Path real) {
    var found = Optional.<Mount>empty();
    for (var mount : mounts) {
      if (real.startsWith(mount.point)
          && (found.isEmpty() || mount.point.startsWith(found.get().point))) {
        found = Optional.of(mount);
      }
    }
    return found;
  }
}
