package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.settings.PreviewMark;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Sets a special value in Linux's {@code /proc/self/coredump_filter}, which all started processes
 * inherit, even with a cleared environment or as another user.
 *
 * <p>An agent takes that value as an opt-out ({@link PreviewMark}), and we use it to find a server
 * that has become a daemon (decision 0028). An environment variable also identifies the processes,
 * for other systems and for scripts that set the filter themselves.
 */
final class ProcessMark implements AutoCloseable {

  /**
   * How well a started process stays opted out, and can be found, after a script has cleared its
   * environment.
   */
  enum Strength {
    /**
     * The process inherits a {@code coredump_filter} value that only this run uses, so it is opted
     * out and we can find it.
     */
    OWN_FILTER,
    /**
     * The process inherits a {@code coredump_filter} value that opts it out, but we cannot find it
     * by that value, since other runs had taken all unique ones.
     */
    SHARED_FILTER,
    /**
     * Only environment variables identify the process and opt it out, since this system has no
     * writable {@code coredump_filter}.
     */
    VARIABLE_ONLY
  }

  static final String FILTER = "coredump_filter";
  private static final String VARIABLE = "STARTED_COMMAND_MARK";

  /**
   * Three bits of Linux's {@code coredump_filter} that HotSpot does not change. Their seven nonzero
   * combinations distinguish simultaneous runs of {@code preview} and {@code verify}.
   */
  private static final int RUN_NUMBER_BITS = 0x32;

  private static final int SHARED = PreviewMark.SET;

  /**
   * The value of the environment variable that identifies the processes we start. All runs of
   * {@code verify} share it, because their outputs are compared and a server may print its
   * environment.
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
   * Sets this process's {@code coredump_filter}, if possible, to a value that opts its children out
   * of telemetry. It prefers a value that no other process has, so that it also identifies them.
   */
  static ProcessMark claim() {
    var original = ProcessFiles.own().text(FILTER).orElse("").strip();
    if (original.isEmpty() || !set(Integer.toHexString(SHARED))) {
      return new ProcessMark(original, Strength.VARIABLE_ONLY, 0);
    }
    for (var filter : candidates()) {
      // Check again after setting coredump_filter: if two commands take the same value at once, at
      // least one sees the other.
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
        filters.add(PreviewMark.SET | number);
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
        .map(bits -> bits & (PreviewMark.SET | PreviewMark.CLEARED | RUN_NUMBER_BITS))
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

  void addTo(Map<String, String> environment) {
    environment.put(VARIABLE, value);
  }

  boolean isOn(ProcessHandle process) {
    var files = ProcessFiles.of(process);
    // Compare the PID namespace depth too, because a run inside a container may have picked the
    // same coredump_filter.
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
