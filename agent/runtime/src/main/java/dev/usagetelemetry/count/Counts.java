package dev.usagetelemetry.count;

import dev.usagetelemetry.model.Hook;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A snapshot of a profile's counters for one report. */
public final class Counts {

  public static final Counts NONE = new Counts(Map.of(), null, name -> false);

  private final Map<String, Counted> byName;
  private final @Nullable Duration period;
  private final Predicate<String> isInThisVersion;

  /**
   * Caches whether this version of the server has each counter's methods, since finding out may
   * read a class file.
   */
  private final Map<String, Boolean> present = new ConcurrentHashMap<>();

  private Counts(
      Map<String, Counted> byName, @Nullable Duration period, Predicate<String> isInThisVersion) {
    this.byName = byName;
    this.period = period;
    this.isInThisVersion = isInThisVersion;
  }

  /**
   * Takes a snapshot of the counters of a profile's hooks.
   *
   * @param now in nanoseconds since the server's first start
   * @param endsPeriod whether a new counting period begins, because these counts go into a message
   * @param isInThisVersion tests, by a counter's name, whether the server has the counted methods.
   *     If not, the count is absent rather than zero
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

  public @Nullable Duration period() {
    return byName.keySet().stream().anyMatch(this::isPresent) ? period : null;
  }

  public boolean has(String name) {
    return byName.containsKey(name);
  }

  /**
   * Returns the counts of the counter with this name; null if the profile has no such counter, or
   * if this version of the server lacks the counted methods.
   */
  public @Nullable Counted of(String name) {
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
