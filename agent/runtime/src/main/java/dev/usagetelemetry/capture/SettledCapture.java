package dev.usagetelemetry.capture;

/**
 * Checks that a capture with {@code "keep": "settled"} has one object. Frameworks build settings
 * twice, so an object may be replaced until the server has started. After that, nothing shows
 * whether a further object is a reload or a scratch copy, so the capture becomes unknown.
 *
 * <p>Times are values of {@link System#nanoTime}. The lock of {@link CapturedObjects} guards all
 * changes.
 */
final class SettledCapture {

  /** False if the next object is the first one of a server that starts again. */
  private boolean hasObject;

  private boolean cameBeforeStart;
  private long firstAt;
  private long latestAt;
  private volatile boolean hasSeveral;
  private volatile boolean isUnknown;

  /** Records the first object for a start, or one that differs from the object that is kept. */
  void recordObject(long now, boolean hasStarted) {
    hasSeveral = hasObject;
    isUnknown = hasObject && hasStarted;
    latestAt = now;
    if (!hasObject) {
      hasObject = true;
      firstAt = now;
    }
  }

  /** Records a start, which may lie in the past: an open port counts only after some seconds. */
  void recordStart(long startedAt) {
    // A server that builds this object before its start, and has built no new one, uses the old.
    hasObject |= cameBeforeStart;
    isUnknown |= hasSeveral && latestAt - startedAt > 0;
  }

  void recordStop(long startedAt) {
    cameBeforeStart = hasObject && firstAt - startedAt <= 0;
    hasObject = false;
  }

  /** Lets the next object replace the old one, even if that came before the last start. */
  void forgetOrder() {
    cameBeforeStart = false;
  }

  boolean hasObject() {
    return hasObject;
  }

  boolean hasSeveral() {
    return hasSeveral;
  }

  boolean isUnknown() {
    return isUnknown;
  }
}
