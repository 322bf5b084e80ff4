package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.settings.TrialMark;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Marks this process so that all processes that it starts inherit the mark. The mark is a special
 * value in Linux's {@code /proc/self/coredump_filter}, which survives a cleared environment and a
 * change of user.
 *
 * <p>An agent takes the mark as an opt-out ({@link TrialMark}). We also use it to find a server
 * that has become a daemon and is no longer our descendant (decision 0028). An environment variable
 * is a second mark, for other systems and for scripts that set the filter themselves.
 */
final class ProcessMark implements AutoCloseable {

  /** How much of the mark remains in a process after a script has cleared its environment. */
  enum Strength {
    /**
     * The process has a filter value that only this run uses, so it is opted out and we can find
     * it.
     */
    OWN_FILTER,
    /**
     * The process is opted out, but we cannot find it by its filter value, because all unique
     * values were taken by other runs.
     */
    SHARED_FILTER,
    /** No mark remains, because this system has no {@code coredump_filter}. */
    VARIABLE_ONLY
  }

  static final String FILTER = "coredump_filter";
  private static final String VARIABLE = "STARTED_COMMAND_MARK";

  /**
   * Three bits of the filter that HotSpot does not change. Their seven nonzero combinations
   * distinguish runs of {@code preview} and {@code verify} at the same time.
   */
  private static final int RUN_NUMBER_BITS = 0x32;

  private static final int SHARED = TrialMark.SET;

  /**
   * The value of the marking variable. It is the same for all three runs of {@code verify}, because
   * a server may print its environment, and the outputs are compared.
   */
  private final String value = UUID.randomUUID().toString();

  private final String original;
  private final Strength strength;
  private final int filter;

  private ProcessMark(String original, Strength strength, int filter) {
    this.original = original;
    this.strength = strength;
    this.filter = filter;
  }

  /**
   * Marks this process with a filter value that no other process has. If there is none, it uses the
   * shared value.
   */
  static ProcessMark claim() {
    var original = ProcessFiles.own().text(FILTER).orElse("").strip();
    if (original.isEmpty() || !set(Integer.toHexString(SHARED))) {
      return new ProcessMark(original, Strength.VARIABLE_ONLY, 0);
    }
    for (var filter : candidates()) {
      // Check again after setting the value: if two commands take it at once, at least one sees the
      // other.
      if (isFree(filter) && set(Integer.toHexString(filter)) && isFree(filter)) {
        return new ProcessMark(original, Strength.OWN_FILTER, filter);
      }
      set(Integer.toHexString(SHARED));
    }
    return new ProcessMark(original, Strength.SHARED_FILTER, SHARED);
  }

  private static List<Integer> candidates() {
    var filters = new ArrayList<Integer>();
    for (var number = 1; number <= RUN_NUMBER_BITS; number++) {
      if ((number & ~RUN_NUMBER_BITS) == 0) {
        filters.add(TrialMark.SET | number);
      }
    }
    Collections.shuffle(filters);
    return filters;
  }

  private static boolean isFree(int filter) {
    return ProcessHandle.allProcesses()
        .filter(process -> !process.equals(ProcessHandle.current()))
        .noneMatch(process -> has(ProcessFiles.of(process), filter));
  }

  private static boolean has(ProcessFiles process, int filter) {
    return process
        .text(FILTER)
        .filter(digits -> !digits.isBlank())
        .map(digits -> Integer.parseUnsignedInt(digits.strip(), 16))
        .map(bits -> bits & (TrialMark.SET | TrialMark.CLEARED | RUN_NUMBER_BITS))
        .equals(Optional.of(filter));
  }

  private static boolean set(String digits) {
    try {
      Files.writeString(ProcessFiles.own().path(FILTER), "0x" + digits);
      return true;
    } catch (IOException notAllowed) {
      return false;
    }
  }

  Strength strength() {
    return strength;
  }

  /** Adds the marking variable to the environment of a command that we start. */
  void addTo(Map<String, String> environment) {
    environment.put(VARIABLE, value);
  }

  boolean isOn(ProcessHandle process) {
    var files = ProcessFiles.of(process);
    // Compare the namespace depth too, because a run inside a container may have picked the same
    // value.
    return (strength == Strength.OWN_FILTER
            && has(files, filter)
            && files.depth() == ProcessFiles.own().depth())
        || value.equals(files.variables().orElse(Map.of()).get(VARIABLE));
  }

  @Override
  public void close() {
    if (strength != Strength.VARIABLE_ONLY) {
      set(original);
    }
  }
}
