package dev.usagetelemetry.model;

/** How exact the values in a message are. */
public enum Precision {
  /** As read from the server. */
  EXACT,
  /** Rounded, so that few messages are unique. */
  COARSE,
  /**
   * Coarse, without ids, and without the sizes of memory and disk. With these sizes, coarse or not,
   * one server in six had a unique combination once clusters were counted ({@code
   * FleetPrivacyTest}).
   */
  STRICT
}
