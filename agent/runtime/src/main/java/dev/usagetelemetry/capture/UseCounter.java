package dev.usagetelemetry.capture;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * How often something has happened, in all and by the texts that a profile lists. It keeps no other
 * text.
 *
 * <p>The sums only grow, and a period is the difference of two sums: resetting an adder would lose
 * what other threads add meanwhile.
 */
final class UseCounter {

  /** Up to this many texts, comparing references is faster than hashing. */
  private static final int FEW = 8;

  private final Map<String, LongAdder> listed = new ConcurrentHashMap<>();
  private final LongAdder unlisted = new LongAdder();

  /**
   * The same as {@link #listed} if they are few, with the strings that the JVM has for constants.
   */
  private final String[] constants;

  private final LongAdder[] ofConstants;

  /** The sums when the last period ended; null in the first period. */
  private @Nullable Counted reported;

  UseCounter(List<String> texts) {
    for (var text : texts) {
      listed.put(text, new LongAdder());
    }
    constants = new String[texts.size() <= FEW ? texts.size() : 0];
    ofConstants = new LongAdder[constants.length];
    for (var i = 0; i < constants.length; i++) {
      constants[i] = texts.get(i).intern();
      ofConstants[i] = ofPlace(constants[i]);
    }
  }

  /** The adder of the places with a label, which is listed from now on. */
  LongAdder ofPlace(String label) {
    listed.putIfAbsent(label, new LongAdder());
    return requireNonNull(listed.get(label));
  }

  /** The adder of everything that has no listed text. */
  LongAdder unlisted() {
    return unlisted;
  }

  /** The adder of a text. Most texts are names of enum constants, which need no hashing. */
  @SuppressWarnings("ReferenceEquality") // see above
  LongAdder of(String text) {
    for (var i = 0; i < constants.length; i++) {
      if (constants[i] == text) {
        return ofConstants[i];
      }
    }
    return listed.getOrDefault(text, unlisted);
  }

  /**
   * The uses in the current period.
   *
   * @param endsPeriod whether the next period begins now
   */
  synchronized Counted read(boolean endsPeriod) {
    var sums = new HashMap<String, Long>();
    listed.forEach((text, adder) -> sums.put(text, adder.sum()));
    var now = new Counted(sums, unlisted.sum());
    var since = now.minus(reported == null ? new Counted(Map.of(), 0) : reported);
    reported = endsPeriod ? now : reported;
    return since;
  }
}
