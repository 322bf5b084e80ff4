package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.reflect.Proxies;

/**
 * {@code "keep": "settled"}: checks that a class has one object. Frameworks build settings twice,
 * so an object may be replaced until the server has started. After that, nothing shows whether a
 * further object is a reload or a scratch copy, so the capture becomes unknown and keeps neither.
 *
 * <p>An object from a newer copy of its class belongs to a new deployment, and begins anew. The
 * capture stays in doubt from then on, since the earlier deployment may still run.
 */
public final class SettledCapture extends Capture {

  /** What the capture has seen for the server's latest start, apart from proxies. */
  public enum Seen {
    NOTHING,
    ONE,
    ONE_AFTER_START,
    SEVERAL_BEFORE_START,
    FURTHER_AFTER_START
  }

  private final ServerRun run;
  private final ClassCopies copies = new ClassCopies();
  private boolean hasObjectSinceStop;
  private boolean cameBeforeLastStart;
  private long firstAt;
  private long latestAt;
  private volatile Seen seen = Seen.NOTHING;
  private volatile boolean hasSeenProxy;
  private volatile boolean hasSeenOtherCopy;

  SettledCapture(ServerRun run) {
    this.run = run;
  }

  @Override
  boolean keep(Hook hook, Class<?> woven, Object object) {
    // Looks for a proxy outside the lock, since that may ask the server's class loader.
    if (Proxies.includes(object)) {
      hasSeenProxy = true;
      return false;
    }
    synchronized (run) {
      var isLate = run.isServing();
      // A server that builds its object before its start, and has built no new one, uses the old.
      var isFurther = hasObjectSinceStop || (isLate && cameBeforeLastStart);
      var isHookInNewCopy = copies.addIsNewCopy(woven);
      var isNewCopy = copies.addIsNewCopy(object.getClass()) || isHookInNewCopy;
      if (isFurther && isKept(object)) {
        return false;
      }
      latestAt = System.nanoTime();
      hasSeenOtherCopy |= isFurther && isNewCopy;
      if (isFurther && !isNewCopy) {
        seen = isLate ? Seen.FURTHER_AFTER_START : Seen.SEVERAL_BEFORE_START;
      } else {
        seen = isLate && !isNewCopy ? Seen.ONE_AFTER_START : Seen.ONE;
        firstAt = latestAt;
      }
      hasObjectSinceStop = true;
      kept = isUnknown() ? null : new CapturedObject(object);
      return !isUnknown();
    }
  }

  @Override
  void started(long since) {
    if (seen == Seen.SEVERAL_BEFORE_START && latestAt - since > 0) {
      seen = Seen.FURTHER_AFTER_START;
      kept = null;
    }
  }

  @Override
  void stopped(long since) {
    if (run.hasEverStarted()) {
      cameBeforeLastStart = (hasObjectSinceStop || cameBeforeLastStart) && firstAt - since <= 0;
      hasObjectSinceStop = false;
    }
  }

  @Override
  void forgetOrder() {
    cameBeforeLastStart = false;
  }

  public Seen seen() {
    return seen;
  }

  @Override
  boolean isInDoubt() {
    return isUnknown() || hasSeenProxy || hasSeenOtherCopy;
  }

  boolean isUnknown() {
    return seen == Seen.FURTHER_AFTER_START;
  }
}
