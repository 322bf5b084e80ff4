package dev.usagetelemetry.collector.intake;

/**
 * A value that was removed from a message, because no schema allows it.
 *
 * @param field the dotted path of the field, or of the map that held the value. For an unknown
 *     field, it is untrusted text from the sender
 */
record Dropped(Reason reason, String field) {
  /** Why the value was dropped. */
  enum Reason {
    UNKNOWN_FIELD,
    /** A map from names to counts or versions has a name that no schema lists. */
    UNKNOWN_TOKEN,
    /** A known field has a value that no schema allows, such as an unlisted word. */
    UNKNOWN_VALUE
  }
}
