package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * {@code "keep": "first"}: the first object stays until it is gone or its server has stopped.
 *
 * <p>A server that built the object before its start has its chance to replace it before the next
 * start. Any other server may still build its own. After a restart or a redeployment, an object
 * that was passed over may be the new settings and no scratch copy, so the capture is in doubt.
 *
 * <p>The run's lock guards the fields. A hook that passes over an object takes no lock: it reads
 * the volatile fields, and sets the two flags among them.
 */
final class FirstCapture extends Capture {

  private enum Replaceable {
    NO,
    UNTIL_START,
    YES
  }

  private final ServerRun run;

  /** Whether the next object replaces the kept one. */
  private volatile Replaceable replaceable = Replaceable.NO;

  /** The class whose hook has brought the kept object. */
  private volatile WeakReference<@Nullable Class<?>> keptIn = new WeakReference<>(null);

  /** Whether an object was ignored that a server may still use. */
  private volatile boolean hasPassedOver;

  /** Whether the hook's class or the object's class has come in a second loader. */
  private volatile boolean hasSeenOtherDeployment;

  /** Whether another server has taken over since the last stop. */
  private boolean wasTakenOver;

  /** When the kept object came, as a value of {@link System#nanoTime}. */
  private long keptAt;

  private FirstCapture(ServerRun run) {
    this.run = run;
  }

  static Capture create(ServerRun run) {
    return new FirstCapture(run);
  }

  @Override
  boolean keep(Hook hook, Class<?> woven, Object object) {
    var own = replaceable == Replaceable.NO ? peek() : null;
    if (own == null) {
      own = replace(woven, object);
    }
    if (!hasPassedOver && !isKept(object)) {
      hasPassedOver = true;
    }
    if (isOtherDeployment(woven, keptIn.get())
        || isOtherDeployment(object.getClass(), own.getClass())) {
      hasSeenOtherDeployment = true;
    }
    return false;
  }

  /** Keeps this object unless another thread was faster, and returns the object that is kept. */
  private Object replace(Class<?> woven, Object object) {
    synchronized (run) {
      var own = replaceable == Replaceable.NO ? peek() : null;
      if (own != null) {
        return own;
      }
      // Only a stop ends the use of an object that was passed over.
      hasPassedOver &= replaceable == Replaceable.NO || wasTakenOver;
      kept = new CapturedObject(object);
      keptIn = new WeakReference<>(woven);
      keptAt = System.nanoTime();
      replaceable = Replaceable.NO;
      return object;
    }
  }

  private static boolean isOtherDeployment(Class<?> type, @Nullable Class<?> known) {
    return type != known && (known == null || type.getName().equals(known.getName()));
  }

  @Override
  void started(long since) {
    replaceable = replaceable == Replaceable.UNTIL_START ? Replaceable.NO : replaceable;
  }

  @Override
  void stopped(long since) {
    wasTakenOver = false;
    if (replaceable == Replaceable.NO) {
      replaceable = keptAt - since <= 0 ? Replaceable.UNTIL_START : Replaceable.YES;
    }
  }

  @Override
  void forgetOrder() {
    replaceable = replaceable == Replaceable.UNTIL_START ? Replaceable.YES : replaceable;
  }

  @Override
  void takenOver() {
    wasTakenOver = true;
    replaceable = Replaceable.YES;
  }

  @Override
  boolean isInDoubt() {
    synchronized (run) {
      var isRestarting = run.isPaused() && replaceable == Replaceable.NO;
      return hasPassedOver && (isRestarting || run.mayHaveRestarted() || hasSeenOtherDeployment);
    }
  }
}
