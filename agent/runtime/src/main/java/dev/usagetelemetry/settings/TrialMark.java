package dev.usagetelemetry.settings;

import dev.usagetelemetry.file.SystemFile;
import dev.usagetelemetry.settings.Statement.Authority;
import java.io.File;
import java.io.IOException;
import java.util.List;

/**
 * The mark of a process that the command {@code preview} or {@code verify} has started, which opts
 * it out. The mark is in Linux's {@code coredump_filter}, since a process inherits that whatever a
 * script does with its environment, its session or its user (contributing/decisions/0028).
 *
 * <p>A filter is a mark if it asks for private DAX memory in a core dump, but not for ordinary
 * private memory. Nobody wants such a dump, and HotSpot changes neither bit. See core(5). The
 * commands of one release start the agents of others, so these bits never change.
 */
public final class TrialMark {

  /** The file with this process's core dump filter, a bit mask in hexadecimal digits. */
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

  private TrialMark() {}

  /**
   * Returns an opt-out if this process's {@code coredump_filter} shows that the command {@code
   * preview} or {@code verify} has started it; otherwise an empty list.
   */
  public static List<Statement> ofThisProcess() {
    return in(new File(OWN_FILTER));
  }

  static List<Statement> in(File filter) {
    try {
      if ((Integer.parseInt(SystemFile.text(filter).trim(), 16) & (SET | CLEARED)) == SET) {
        var origin = Origin.of(Origin.Kind.TRIAL_MARK);
        return List.of(new Statement(Key.OPTOUT, "true", origin, Authority.OPT_OUT_ONLY));
      }
    } catch (IOException | RuntimeException noFilter) {
      // Only Linux has a coredump_filter. Elsewhere, preview and verify say that they cannot opt a
      // process out in this way.
    }
    return List.of();
  }
}
