package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;

/**
 * {@code "keep": "first"}: the first object stays until it is gone or its server has stopped.
 *
 * <p>A server that built the object before its start has its chance to replace it before the next
 * start, so an object after that start is a scratch copy. Any other server may still build its own.
 */
final class FirstCapture extends Capture {

  private enum Replaceable {
    NO,
    UNTIL_START,
    YES
  }

  private final ServerRun run;
  private volatile Replaceable replaceable = Replaceable.NO;
  private long keptAt;

  FirstCapture(ServerRun run) {
    this.run = run;
  }

  @Override
  boolean keep(Hook hook, Class<?> woven, Object object) {
    if (replaceable != Replaceable.NO || peek() == null) {
      replace(object);
    }
    return false;
  }

  private void replace(Object object) {
    synchronized (run) {
      if (replaceable != Replaceable.NO || peek() == null) {
        kept = new CapturedObject(object);
        keptAt = System.nanoTime();
        replaceable = Replaceable.NO;
      }
    }
  }

  @Override
  void started(long since) {
    replaceable = replaceable == Replaceable.UNTIL_START ? Replaceable.NO : replaceable;
  }

  @Override
  void stopped(long since) {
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
    replaceable = Replaceable.YES;
  }
}
