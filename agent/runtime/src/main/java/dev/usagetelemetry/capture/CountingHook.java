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
 * path: it takes no lock, allocates nothing and keeps no object (docs/decisions/0025).
 *
 * <p>One class serves all kinds of counters, since all share one call site in the dispatcher, which
 * the JIT compiler inlines only if it sees few classes there.
 */
public final class CountingHook implements BiConsumer<@Nullable Object, @Nullable Object> {

  /** Set for the usual case, in which every call counts the same. */
  private final @Nullable LongAdder plain;

  /** Set if every call counts, by the value itself. */
  private final @Nullable UseCounter byConstant;

  private final Hook hook;
  private final @Nullable UseCounter uses;
  private final @Nullable PeakCounter peak;
  private final CapturedObjects captured;
  private final Predicate<Hook> isDue;
  private final @Nullable FieldPath toText;
  private final @Nullable FieldPath toTested;

  /** Remembers {@link #isDue}, which never turns false again. A stale false only asks again. */
  private boolean hasBegun;

  /** Whether a field could not be read. A stale false only tries again. */
  private boolean isUnknown;

  /**
   * @param isDue whether the capture that the hook has to come after has fired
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
    this.uses = hook.effect() == Effect.COUNT ? counters.usesOf(hook) : null;
    this.peak = hook.effect() == Effect.COUNT ? null : counters.peakOf(hook);
    this.toText = hook.texts().isEmpty() ? null : path(hook.valueToCapture(), opener);
    this.toTested = condition == null ? null : path(condition.tested(), opener);
    var always = condition == null && hook.requiredSlot().isEmpty() ? uses : null;
    this.plain = always != null && toText == null ? always.unlisted() : null;
    this.byConstant = toText != null && hook.valueToCapture().fields().isEmpty() ? always : null;
  }

  private static FieldPath path(Hook.Taken taken, Consumer<Class<?>> opener) {
    return new FieldPath(taken.fields(), opener);
  }

  /**
   * Counts one call.
   *
   * @param taken what the hook takes, if it counts by texts
   * @param tested what its condition tests
   */
  @Override
  public void accept(@Nullable Object taken, @Nullable Object tested) {
    if (plain != null) {
      plain.increment();
    } else if (byConstant != null && taken instanceof Enum<?> constant) {
      byConstant.of(constant.name()).increment();
    } else if (!isUnknown && hasBegun()) {
      countIf(taken, tested);
    }
  }

  /** A count that has missed a call is wrong for good, since nobody knows how many follow. */
  private void countIf(@Nullable Object taken, @Nullable Object tested) {
    try {
      if (holds(tested)) {
        count(taken);
      }
    } catch (ReadingFailed unknown) {
      isUnknown = true;
      captured.recordUnknown(hook.slot(), unknown);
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
    if (condition == null || toTested == null) {
      return true;
    }
    var value = toTested.read(tested);
    return condition.kind() == Condition.Kind.TEXT
        ? condition.operand().equals(HostText.of(value))
        : captured.holds(condition.operand(), value);
  }

  private void count(@Nullable Object taken) {
    if (uses != null) {
      var value = toText == null ? null : toText.read(taken);
      (value == null ? uses.unlisted() : uses.of(HostText.of(value))).increment();
    } else if (peak != null && hook.effect() == Effect.RAISE) {
      peak.raise();
    } else if (peak != null) {
      peak.lower();
    }
  }
}
