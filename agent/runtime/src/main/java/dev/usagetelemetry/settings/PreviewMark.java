package dev.usagetelemetry.settings;

import dev.usagetelemetry.file.SystemFile;
import dev.usagetelemetry.settings.Statement.Authority;
import java.io.File;
import java.io.IOException;
import java.util.List;

/**
 * Marks a process that the command {@code preview} or {@code verify} has started, which opts it
 * out. The mark is in Linux's {@code coredump_filter} (core(5)), since a process inherits that
 * whatever a script does with its environment, session or user (contributing/decisions/0028).
 *
 * <p>The mark asks to dump private DAX memory but not ordinary private memory. Nobody wants that,
 * and HotSpot changes neither bit. The bits never change, since one release's commands start the
 * agents of others.
 */
public final class PreviewMark {

  /** The file with this process's core dump filter, a hexadecimal bit mask. */
  public static final String OWN_FILTER = "/proc/self/coredump_filter";

  /**
   * The bit of {@code coredump_filter} for private DAX memory. The commands {@code preview} and
   * {@code verify} set it to opt out the processes that they start.
   */
  public static final int SET = 1 << 7;

  /**
   * The bit of {@code coredump_filter} for anonymous private memory. The commands {@code preview}
   * and {@code verify} clear it to opt out the processes that they start.
   */
  public static final int CLEARED = 1;

  private PreviewMark() {}

  /**
   * Returns an opt-out if this process's {@code coredump_filter} has the mark of {@code preview} or
   * {@code verify}; otherwise an empty list.
   */
  public static List<Statement> ofThisProcess() {
    return in(new File(OWN_FILTER));
  }

  static List<Statement> in(File filter) {
    try {
      if ((Integer.parseInt(SystemFile.text(filter).trim(), 16) & (SET | CLEARED)) == SET) {
        var origin = Origin.of(Origin.Kind.PREVIEW_MARK);
        return List.of(new Statement(Key.OPTOUT, "true", origin, Authority.OPT_OUT_ONLY));
      }
    } catch (IOException | RuntimeException noFilter) {
      // Only Linux has a coredump_filter. Elsewhere, preview and verify say that they cannot opt a
      // process out in this way.
    }
    return List.of();
  }
}
