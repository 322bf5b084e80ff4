package dev.usagetelemetry.count;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Counts how often something has happened, for each text that a profile lists and for all other
 * texts together.
 *
 * <p>A period's count is the difference of two running sums, since resetting an adder would lose
 * what other threads add meanwhile.
 */
final class UseCounter {

  /**
   * Up to this many texts, finding a text's counter by a linear identity search is faster than a
   * hash lookup.
   */
  private static final int MAX_TEXTS_FOR_LINEAR_SEARCH = 8;

  private final Map<String, LongAdder> listed = new ConcurrentHashMap<>();
  private final LongAdder unlisted = new LongAdder();

  /**
   * The texts that have their own counter, interned for a fast lookup by identity; empty if there
   * are too many.
   */
  private final String[] constants;

  private final LongAdder[] ofConstants;

  /** The running totals at the end of the last reported period; null in the first period. */
  private @Nullable Counted reported;

  UseCounter(List<String> texts) {
    for (var text : texts) {
      listed.put(text, new LongAdder());
    }
    constants = new String[texts.size() <= MAX_TEXTS_FOR_LINEAR_SEARCH ? texts.size() : 0];
    ofConstants = new LongAdder[constants.length];
    for (var i = 0; i < constants.length; i++) {
      constants[i] = texts.get(i).intern();
      ofConstants[i] = ofPlace(constants[i]);
    }
  }

  /**
   * Returns the adder for a label (the word under which a profile counts calls of some hooked
   * methods), and creates it if needed.
   */
  LongAdder ofPlace(String label) {
    listed.putIfAbsent(label, new LongAdder());
    return requireNonNull(listed.get(label));
  }

  LongAdder unlisted() {
    return unlisted;
  }

  /**
   * Returns the adder for a text, or the shared adder for all texts that the profile does not list.
   * Tries identity first, since most texts are interned names of enum constants.
   */
  @SuppressWarnings(
      "ReferenceEquality") // The identity comparison is a fast path for interned strings.
  LongAdder of(String text) {
    for (var i = 0; i < constants.length; i++) {
      if (constants[i] == text) {
        return ofConstants[i];
      }
    }
    return listed.getOrDefault(text, unlisted);
  }

  synchronized Counted read(boolean endsPeriod) {
    var sums = new HashMap<String, Long>();
    listed.forEach((text, adder) -> sums.put(text, adder.sum()));
    var now = new Counted(sums, unlisted.sum());
    var since = now.minus(reported == null ? new Counted(Map.of(), 0) : reported);
    reported = endsPeriod ? now : reported;
    return since;
  }
}
