package dev.usagetelemetry.collector.reload;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * Notices changes of files and folders by looking at them. The system's events would miss a network
 * drive, and a ConfigMap, in which only a link to a hidden folder changes.
 */
public final class FileWatch {
  private final List<Path> paths;
  private long reported;
  private long seen;

  /** Looks at once, so make it before the files are read. */
  public FileWatch(List<Path> paths) {
    this.paths = List.copyOf(paths);
    this.seen = look();
    this.reported = seen;
  }

  /**
   * True once for each change, when two calls in a row have seen the same: half of a download may
   * be a valid list.
   */
  public boolean hasChanged() {
    var before = seen;
    seen = look();
    if (seen != before || seen == reported) {
      return false;
    }
    reported = seen;
    return true;
  }

  private long look() {
    var state = new CRC32();
    var folders = new HashSet<Path>();
    paths.forEach(path -> look(path, folders, state));
    return state.getValue();
  }

  private static void look(Path path, Set<Path> folders, CRC32 state) {
    try {
      if (!Files.isDirectory(path)) {
        state.update((path + " " + attributes(path)).getBytes(UTF_8));
      } else if (folders.add(path.toRealPath())) {
        try (var entries = Files.list(path)) {
          entries
              .filter(each -> !String.valueOf(each.getFileName()).startsWith("."))
              .sorted()
              .forEach(each -> look(each, folders, state));
        }
      }
    } catch (IOException | UncheckedIOException missing) {
      state.update((path + " is missing").getBytes(UTF_8));
    }
  }

  /**
   * Only Unix's ctime shows new rights, and a copy that keeps the size and the time. A pipe can be
   * read only once.
   */
  private static Map<String, Object> attributes(Path file) throws IOException {
    var view =
        file.getFileSystem().supportedFileAttributeViews().contains("unix")
            ? "unix:ctime,"
            : "basic:";
    var all =
        new TreeMap<>(Files.readAttributes(file, view + "size,lastModifiedTime,fileKey,isOther"));
    return Boolean.TRUE.equals(all.get("isOther")) ? Map.of() : all;
  }
}
