package dev.usagetelemetry.collector.intake;

/**
 * A value that was removed from a message before storing, because no schema allows it.
 *
 * @param field the field's name. It is untrusted text from the sender only for an unknown field,
 *     and otherwise a name from a schema
 */
record Dropped(Reason reason, String field) {
  /** The part of the value that no schema of the product allows. */
  enum Reason {
    UNKNOWN_FIELD,
    /** A section of counts or versions by name has a name that no schema lists. */
    UNKNOWN_TOKEN,
    /** A known field has a word that no schema lists, or a value of the wrong type. */
    UNKNOWN_VALUE
  }
}
