package dev.usagetelemetry.count;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.instrument.HostText;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Condition;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.reflect.FieldPath;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Counts the calls of an instrumented method. This is the agent's only code on a server's hot path,
 * so it avoids locks and allocations, and keeps no object (contributing/decisions/0025).
 *
 * <p>One class serves all kinds of counters, since they share one call site, which the JIT compiler
 * inlines only if it sees few classes there.
 */
public final class CountingHook implements BiConsumer<@Nullable Object, @Nullable Object> {

  /**
   * The adder for the fast path on which each call unconditionally adds one; null if the hook needs
   * more than that.
   */
  private final @Nullable LongAdder plain;

  /**
   * The counter for the fast path on which each call is counted under the name of a captured enum
   * constant; null if the hook cannot use that path.
   */
  private final @Nullable UseCounter byConstant;

  /**
   * The counters for the fast path on which each call is counted under the class of the captured
   * value; null if the hook cannot use that path.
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
   * Caches that this hook may count now: a profile can make it wait for another hook. Not volatile,
   * since a stale false only repeats the test.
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
   * @param isDue tests whether the hook may count yet: a profile can make it wait for another hook
   * @param opener opens the package of a class for reflection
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
   * Returns a reader for the fields that a hook follows from a captured value; null if it follows
   * none, which saves loading classes while the server starts.
   */
  private static @Nullable FieldPath path(Hook.Taken taken, Consumer<Class<?>> opener) {
    return taken.fields().isEmpty() ? null : new FieldPath(taken.fields(), opener);
  }

  private static @Nullable Object follow(@Nullable FieldPath path, @Nullable Object from) {
    return path == null ? from : path.read(from);
  }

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
   * Counts a call if the hook's condition holds. After a failure to read a value, the count is
   * unknown for good, since it may miss any number of calls.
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
   * Returns the amount that a call adds to a counter. Fails unless it is a non-negative Long,
   * Integer or Short: converting another number could run the server's code.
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
