package dev.usagetelemetry.collector.store;

/** A message could not be stored, or nobody knows whether it was. The sender may retry. */
public final class NotStored extends Exception {
  public NotStored(String why) {
    super(why, null, false, false);
  }

  public NotStored(String why, Throwable cause) {
    super(why, cause, false, false);
  }
}
