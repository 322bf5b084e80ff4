package dev.usagetelemetry.model;

/**
 * Marks the feature that a field measures as deprecated. This does not change what is sent.
 *
 * @param token the deprecated value from the field's fixed list; empty for the whole field
 * @param removal the version that removes the feature; empty if undecided
 * @param instead a sentence on what to use instead; may be empty
 */
public record Deprecation(String token, String removal, String instead) {

  /** Returns advice for the operator, such as "To be removed in 4.0. Use KRaft." May be empty. */
  public String advice() {
    return ((removal.isEmpty() ? "" : "To be removed in " + removal + ". ") + instead).strip();
  }
}
