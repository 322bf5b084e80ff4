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
 * Marks this process, and so all that it starts from now on. An agent takes the mark for an opt-out
 * ({@link TrialMark}), and we find a server by it that is nobody's descendant any more (decision
 * 0028).
 *
 * <p>A variable is a second mark, for a system without {@code coredump_filter} and for a script
 * that sets a filter of its own.
 */
final class ProcessMark implements AutoCloseable {

  /** What a process still has after a script has cleared its environment. */
  enum Strength {
    /** It is opted out, and can be found. */
    OWN_FILTER,
    /** It is opted out. All other filters were in use. */
    SHARED_FILTER,
    /** Nothing: this system has no filter. */
    VARIABLE_ONLY
  }

  static final String FILTER = "coredump_filter";
  private static final String VARIABLE = "STARTED_COMMAND_MARK";

  /** The other bits that HotSpot leaves alone. They tell apart commands that run at one time. */
  private static final int NUMBER = 0x32;

  private static final int SHARED = TrialMark.SET;

  /** The same for all runs, since {@code verify} compares what they print. */
  private final String value = UUID.randomUUID().toString();

  private final String original;
  private final Strength strength;
  private final int filter;

  private ProcessMark(String original, Strength strength, int filter) {
    this.original = original;
    this.strength = strength;
    this.filter = filter;
  }

  /** Takes a filter that no other process has. This process keeps it, so that nobody else does. */
  static ProcessMark claim() {
    var original = ProcessFiles.own().text(FILTER).orElse("").strip();
    if (original.isEmpty() || !set(Integer.toHexString(SHARED))) {
      return new ProcessMark(original, Strength.VARIABLE_ONLY, 0);
    }
    for (var filter : candidates()) {
      // Look again after setting it: of two that take it at once, at least one sees the other.
      if (isFree(filter) && set(Integer.toHexString(filter)) && isFree(filter)) {
        return new ProcessMark(original, Strength.OWN_FILTER, filter);
      }
      set(Integer.toHexString(SHARED));
    }
    return new ProcessMark(original, Strength.SHARED_FILTER, SHARED);
  }

  private static List<Integer> candidates() {
    var filters = new ArrayList<Integer>();
    for (var number = 1; number <= NUMBER; number++) {
      if ((number & ~NUMBER) == 0) {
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
        .map(bits -> bits & (TrialMark.SET | TrialMark.CLEARED | NUMBER))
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

  /** Adds the second mark to the variables of a command. */
  void addTo(Map<String, String> environment) {
    environment.put(VARIABLE, value);
  }

  boolean isOn(ProcessHandle process) {
    var files = ProcessFiles.of(process);
    // A command in a container cannot see which filters are in use out here.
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
