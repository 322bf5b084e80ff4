package dev.usagetelemetry.collector.store;

/**
 * Thrown when a message was not stored, or when it is unknown whether it was. The sender may retry.
 */
public final class NotStored extends Exception {
  public NotStored(String why) {
    super(why, null, false, false);
  }

  public NotStored(String why, Throwable cause) {
    super(why, cause, false, false);
  }
}
