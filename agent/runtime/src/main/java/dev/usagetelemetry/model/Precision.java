package dev.usagetelemetry.model;

public enum Precision {
  EXACT,
  /** Numbers are rounded and versions shortened, so that few messages are unique. */
  COARSE,
  /**
   * Like {@link #COARSE}, but without ids and without the sizes of memory and disk. With these
   * sizes, rounded or not, one server in six had a unique combination once clusters were counted
   * ({@code FleetPrivacyTest}).
   */
  STRICT
}
