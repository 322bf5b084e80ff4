package dev.usagetelemetry.cli.resolve;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * Something that the command {@code check} reports about a profile.
 *
 * @param where a place such as {@code message.cluster.nodeId}
 * @param what a description in one line
 * @param version for {@link Severity#DIFFERS}, the server version that lacks something; otherwise
 *     null
 */
public record Finding(
    Severity severity,
    String where,
    String what,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String version) {

  public enum Severity {
    /** This part of the profile cannot work. */
    ERROR,
    /** This part of the profile works with some of the server's versions, and not with others. */
    DIFFERS,
    /**
     * This part of the profile may be a typo, or intended for another server version. A note does
     * not fail the check.
     */
    NOTE
  }

  public static Finding of(boolean isMistake, String where, String what) {
    return isMistake ? error(where, what) : note(where, what);
  }

  public static Finding error(String where, String what) {
    return new Finding(Severity.ERROR, where, what, null);
  }

  public static Finding note(String where, String what) {
    return new Finding(Severity.NOTE, where, what, null);
  }

  public static Finding differs(String where, String what, String version) {
    return new Finding(Severity.DIFFERS, where, what, version);
  }
}
