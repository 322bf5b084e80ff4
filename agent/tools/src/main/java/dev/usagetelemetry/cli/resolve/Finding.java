package dev.usagetelemetry.cli.resolve;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A problem in a profile, or a possible one.
 *
 * @param where in the profile, such as {@code message.cluster.nodeId}
 * @param what in one line
 * @param version of a difference: the version that lacks something
 */
public record Finding(
    Severity severity,
    String where,
    String what,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String version) {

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
    return new Finding(Severity.ERROR, where, what, null);
  }

  /** For something that may be intended. */
  public static Finding note(String where, String what) {
    return new Finding(Severity.NOTE, where, what, null);
  }

  public static Finding differs(String where, String what, String version) {
    return new Finding(Severity.DIFFERS, where, what, version);
  }
}
