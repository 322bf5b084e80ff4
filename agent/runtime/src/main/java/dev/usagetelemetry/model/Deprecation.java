package dev.usagetelemetry.model;

/**
 * Marks what a field measures as deprecated. It changes no message and no set of fields.
 *
 * @param token of a token field or a tally; empty for the whole field
 * @param removal the version that removes it; empty if that is not decided
 * @param instead a sentence on what to use instead; may be empty
 */
public record Deprecation(String token, String removal, String instead) {

  /** For people: "To be removed in 4.0. Use KRaft." Empty if the profile says neither. */
  public String advice() {
    return ((removal.isEmpty() ? "" : "To be removed in " + removal + ". ") + instead).strip();
  }
}
