package dev.usagetelemetry.capture;

import dev.usagetelemetry.instrument.HostText;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Condition;
import dev.usagetelemetry.model.Hook.Effect;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What woven code calls for a hook that counts. This is the agent's only code on a server's hot
 * path: it takes no lock, allocates nothing and keeps no object (contributing/decisions/0025).
 *
 * <p>One class serves all kinds of counters, since all share one call site in the dispatcher, which
 * the JIT compiler inlines only if it sees few classes there.
 */
public final class CountingHook implements BiConsumer<@Nullable Object, @Nullable Object> {

  /**
   * The adder for the fast path on which each call just adds one, with no condition and no value;
   * otherwise null.
   */
  private final @Nullable LongAdder plain;

  /**
   * Set only if the hook counts each call under the enum constant that it captures, as a fast path;
   * otherwise null.
   */
  private final @Nullable UseCounter byConstant;

  /**
   * Set only if the hook counts each call under the class of the value that it captures, as a fast
   * path; otherwise null.
   */
  private final @Nullable ClassAdders byOwnClass;

  private final Hook hook;
  private final @Nullable UseCounter uses;
  private final @Nullable LongAdder ofPlace;
  private final @Nullable ClassAdders byClass;
  private final @Nullable PeakCounter peak;
  private final CapturedObjects captured;
  private final Predicate<Hook> isDue;
  private final @Nullable FieldPath toTaken;
  private final @Nullable FieldPath toTested;

  /**
   * Caches that the capture after which this hook starts counting has happened. Not volatile, since
   * a stale false only repeats the test.
   */
  private boolean hasBegun;

  /**
   * Whether a field could not be read, which makes the count unknown. Not volatile, since a stale
   * false only repeats the attempt.
   */
  private boolean isUnknown;

  /**
   * Creates the counter for one hook.
   *
   * @param isDue tests whether the hook may count yet: a profile can make it wait until another
   *     hook has fired
   * @param opener opens the package of a class to this code
   */
  public CountingHook(
      Hook hook,
      Counters counters,
      CapturedObjects captured,
      Predicate<Hook> isDue,
      Consumer<Class<?>> opener) {
    var condition = hook.condition();
    this.hook = hook;
    this.captured = captured;
    this.isDue = isDue;
    var counter = hook.countsUses() ? counters.usesOf(hook) : null;
    var taken = hook.valueToCapture();
    var isByValue = counter != null && !hook.texts().isEmpty();
    this.uses = counter;
    this.peak = counter == null ? counters.peakOf(hook) : null;
    this.ofPlace = counter == null ? null : adderOfPlace(counter, hook.label());
    this.byClass =
        counter != null && isByValue && taken.isClass() ? new ClassAdders(counter) : null;
    this.toTaken = hook.takesValue() ? path(taken.withoutClass(), opener) : null;
    this.toTested = condition == null ? null : path(condition.tested(), opener);
    var isAlways = condition == null && hook.requiredSlot().isEmpty();
    var isByItself = isAlways && isByValue && taken.withoutClass().fields().isEmpty();
    this.plain = isAlways && !hook.takesValue() ? ofPlace : null;
    this.byConstant = isByItself && !taken.isClass() ? counter : null;
    this.byOwnClass = isByItself ? byClass : null;
  }

  private static LongAdder adderOfPlace(UseCounter counter, String label) {
    return label.isEmpty() ? counter.unlisted() : counter.ofPlace(label);
  }

  /**
   * Returns a reader for a path of fields, or null if the hook takes the value itself, so that a
   * server's start loads no class for reading fields.
   */
  private static @Nullable FieldPath path(Hook.Taken taken, Consumer<Class<?>> opener) {
    return taken.fields().isEmpty() ? null : new FieldPath(taken.fields(), opener);
  }

  private static @Nullable Object follow(@Nullable FieldPath path, @Nullable Object from) {
    return path == null ? from : path.read(from);
  }

  /**
   * Counts one call.
   *
   * @param taken the value that the hook captures, if it counts by that value or adds it
   * @param tested the value that the hook's condition tests
   */
  @Override
  public void accept(@Nullable Object taken, @Nullable Object tested) {
    if (plain != null) {
      plain.increment();
    } else if (byConstant != null && taken instanceof Enum<?> constant) {
      byConstant.of(constant.name()).increment();
    } else if (byOwnClass != null && taken != null) {
      byOwnClass.get(taken.getClass()).increment();
    } else if (!isUnknown && hasBegun()) {
      countIf(taken, tested);
    }
  }

  /**
   * Counts a call if the hook's condition holds. If a field cannot be read, the counter becomes
   * unknown for good, since nobody knows how many calls it misses.
   */
  private void countIf(@Nullable Object taken, @Nullable Object tested) {
    try {
      if (holds(tested)) {
        count(taken);
      }
    } catch (ReadingFailed unknown) {
      isUnknown = true;
      captured.recordUnknown(hook.slot(), unknown.describe());
    }
  }

  private boolean hasBegun() {
    if (!hasBegun && isDue.test(hook)) {
      hasBegun = true;
    }
    return hasBegun;
  }

  private boolean holds(@Nullable Object tested) {
    var condition = hook.condition();
    if (condition == null) {
      return true;
    }
    var value = follow(toTested, tested);
    return condition.kind() == Condition.Kind.TEXT
        ? condition.operand().equals(HostText.of(value))
        : captured.holds(condition.operand(), value);
  }

  private void count(@Nullable Object taken) {
    if (uses != null && ofPlace != null) {
      var value = hook.takesValue() ? follow(toTaken, taken) : null;
      if (hook.effect() == Effect.ADD) {
        ofPlace.add(amount(value));
      } else if (value == null) {
        ofPlace.increment();
      } else {
        (byClass == null ? uses.of(HostText.of(value)) : byClass.get(value.getClass())).increment();
      }
    } else if (peak != null && hook.effect() == Effect.RAISE) {
      peak.raise();
    } else if (peak != null) {
      peak.lower();
    }
  }

  /**
   * Returns the amount that a call adds. Fails unless it is a Long, Integer or Short that is not
   * negative: converting another kind of number could run the server's code.
   */
  private static long amount(@Nullable Object value) {
    if (value instanceof Long || value instanceof Integer || value instanceof Short) {
      var amount = ((Number) value).longValue();
      if (amount >= 0) {
        return amount;
      }
    }
    throw new ReadingFailed("had to add something that is negative or no whole number");
  }
}
