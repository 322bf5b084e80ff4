package dev.usagetelemetry.instrument;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Condition;
import dev.usagetelemetry.model.Hook.Condition.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Handles the calls that instrumented code makes for one hook, and lets no exception reach the host
 * application.
 *
 * <p>Under a SecurityManager it fires the hook privileged, since the host's code is on the stack.
 */
final class Signal {

  private final Hook hook;
  private final SignalReceiver receiver;
  private volatile @Nullable Completion awaited;

  Signal(Hook hook, SignalReceiver receiver) {
    this.hook = hook;
    this.receiver = receiver;
  }

  /** Returns whether this object handles the given hook, compared by identity. */
  @SuppressWarnings("ReferenceEquality") // A record's equals() would load 40 classes.
  boolean isOf(Hook other) {
    return hook == other;
  }

  void fire(Class<?> host, @Nullable Object captured) {
    try {
      pass(host, captured);
    } catch (Throwable ours) {
      receiver.recordError("signal", ours);
    }
  }

  /**
   * Fires the hook if its condition holds for {@code tested}. If the condition waits for a future,
   * fires it once that completes normally.
   */
  void fireIf(Class<?> host, @Nullable Object captured, @Nullable Object tested) {
    try {
      var condition = hook.condition();
      if (condition == null) {
        return;
      }
      var fields = condition.tested().fields();
      var value = fields.isEmpty() ? tested : receiver.read(hook, tested, fields);
      if (condition.kind() == Kind.COMPLETED) {
        awaited = Completion.fireWhenComplete(value, this, host, captured, awaited);
      } else if (holds(condition, value)) {
        pass(host, captured);
      } else if (hook.meaning() == Hook.Meaning.STARTED && condition.kind() == Kind.CAPTURED) {
        receiver.declinedStart(hook, host, captured);
      } else if (hook.meaning() == Hook.Meaning.STOPPING && condition.kind() == Kind.CAPTURED) {
        receiver.declinedStop(hook, condition.operand(), value);
      }
    } catch (Throwable ours) {
      receiver.recordError("condition", ours);
    }
  }

  private boolean holds(Condition condition, @Nullable Object tested) {
    return condition.kind() == Kind.TEXT
        ? condition.operand().equals(HostText.of(tested))
        : receiver.isCaptured(hook.profile(), condition.operand(), tested);
  }

  private void pass(Class<?> host, @Nullable Object captured) {
    if (Privileged.isNeeded()) {
      Privileged.perform(() -> receiver.fired(hook, host, captured));
    } else {
      receiver.fired(hook, host, captured);
    }
  }
}
