package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A snapshot of a profile's counters for one report. All are read in one go. */
public final class Counts {

  static final Counts NONE = new Counts(Map.of(), null, name -> false);

  private final Map<String, Counted> byName;
  private final @Nullable Duration period;
  private final Predicate<String> isInThisVersion;

  /**
   * Caches whether this version of the server has each counter's methods. Finding that out may read
   * a class file, so it is done once for a report.
   */
  private final Map<String, Boolean> present = new ConcurrentHashMap<>();

  private Counts(
      Map<String, Counted> byName, @Nullable Duration period, Predicate<String> isInThisVersion) {
    this.byName = byName;
    this.period = period;
    this.isInThisVersion = isInThisVersion;
  }

  /**
   * Reads the counters.
   *
   * @param hooks all hooks of the profile
   * @param now in nanoseconds since the server's first start
   * @param endsPeriod whether these counts go into a message, so that the next counts begin at zero
   * @param isInThisVersion tests whether the server has the methods that a capture counts. If not,
   *     its count is absent and not zero
   */
  public static Counts read(
      Counters counters,
      List<Hook> hooks,
      long now,
      boolean endsPeriod,
      Predicate<String> isInThisVersion) {
    var byName = new HashMap<String, Counted>();
    for (var hook : hooks) {
      if (hook.counts()) {
        byName.computeIfAbsent(hook.slot(), name -> counters.read(hook, endsPeriod));
      }
    }
    return byName.isEmpty()
        ? NONE
        : new Counts(byName, counters.period(now, endsPeriod), isInThisVersion);
  }

  /**
   * Returns the time span that these counts cover; null if this version of the server has none of
   * the counted methods.
   */
  @Nullable Duration period() {
    return byName.keySet().stream().anyMatch(this::isPresent) ? period : null;
  }

  boolean has(String name) {
    return byName.containsKey(name);
  }

  /**
   * Returns the counts of the counter with this name; null if the profile has no such counter, or
   * if this version of the server lacks the counted methods.
   */
  @Nullable Counted of(String name) {
    return has(name) && isPresent(name) ? byName.get(name) : null;
  }

  /**
   * Returns whether this version of the server has a counter's methods. Avoids {@code
   * computeIfAbsent}, whose lock would let a class loader that hangs hold up other readers.
   */
  private boolean isPresent(String name) {
    var known = present.get(name);
    if (known == null) {
      known = isInThisVersion.test(name);
      present.put(name, known);
    }
    return known;
  }
}
