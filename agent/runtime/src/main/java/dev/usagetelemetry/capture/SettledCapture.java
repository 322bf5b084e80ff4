package dev.usagetelemetry.capture;

/**
 * Checks that a capture with {@code "keep": "settled"} has one object. Frameworks build settings
 * twice, so an object may be replaced until the server has started. After that, nothing shows
 * whether a further object is a reload or a scratch copy, so the capture becomes unknown.
 *
 * <p>Times are values of {@link System#nanoTime}. The lock of {@link CapturedObjects} guards all
 * changes.
 */
public final class SettledCapture {

  /** What the capture has seen for the server's latest start, apart from proxies. */
  public enum Seen {
    NOTHING,
    ONE,
    ONE_AFTER_START,
    SEVERAL_BEFORE_START,
    FURTHER_AFTER_START
  }

  private boolean hasObjectSinceStop;
  private boolean cameBeforeLastStart;
  private long firstAt;
  private long latestAt;
  private volatile Seen seen = Seen.NOTHING;
  private volatile boolean hasSeenProxy;

  /** Records the first object for a start, or one that differs from the object that is kept. */
  void recordObject(long now, boolean hasStarted) {
    if (hasObject(hasStarted)) {
      seen = hasStarted ? Seen.FURTHER_AFTER_START : Seen.SEVERAL_BEFORE_START;
    } else {
      seen = hasStarted ? Seen.ONE_AFTER_START : Seen.ONE;
      firstAt = now;
    }
    latestAt = now;
    hasObjectSinceStop = true;
  }

  void recordProxy() {
    hasSeenProxy = true;
  }

  /** Records a start, which may lie in the past: an open port counts only after some seconds. */
  void recordStart(long startedAt) {
    if (seen == Seen.SEVERAL_BEFORE_START && latestAt - startedAt > 0) {
      seen = Seen.FURTHER_AFTER_START;
    }
  }

  void recordStop(long startedAt) {
    cameBeforeLastStart = hasObject(true) && firstAt - startedAt <= 0;
    hasObjectSinceStop = false;
  }

  /** Lets the next object replace the old one, even if that came before the last start. */
  void forgetOrder() {
    cameBeforeLastStart = false;
  }

  /** A server that builds its object before its start, and has built no new one, uses the old. */
  boolean hasObject(boolean hasStarted) {
    return hasObjectSinceStop || (hasStarted && cameBeforeLastStart);
  }

  public Seen seen() {
    return seen;
  }

  public boolean hasSeenProxy() {
    return hasSeenProxy;
  }

  public boolean isUnknown() {
    return seen == Seen.FURTHER_AFTER_START;
  }
}
