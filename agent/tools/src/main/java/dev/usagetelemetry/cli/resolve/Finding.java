package dev.usagetelemetry.cli.resolve;

/**
 * A problem in a profile, or a possible one.
 *
 * @param where in the profile, such as {@code message.cluster.nodeId}
 * @param what in one line
 */
public record Finding(Severity severity, String where, String what) {

  /** How serious it is. */
  public enum Severity {
    /** It cannot work. */
    ERROR,
    /** It works in some of the versions and not in others. */
    DIFFERS,
    /** It may be intended, such as an alternative for another version, or it may be a typo. */
    NOTE
  }

  /** A mistake, or something that may be intended. */
  public static Finding of(boolean isMistake, String where, String what) {
    return isMistake ? error(where, what) : note(where, what);
  }

  public static Finding error(String where, String what) {
    return new Finding(Severity.ERROR, where, what);
  }

  /** For something that may be intended. */
  public static Finding note(String where, String what) {
    return new Finding(Severity.NOTE, where, what);
  }

  public static Finding differs(String where, String what) {
    return new Finding(Severity.DIFFERS, where, what);
  }
}
