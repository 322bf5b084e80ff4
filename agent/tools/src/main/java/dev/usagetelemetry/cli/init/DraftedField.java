package dev.usagetelemetry.cli.init;

/**
 * One message field of the profile that {@code init} drafts.
 *
 * @param section the section of the message, or empty for the top level
 * @param comment what the guess is based on, or empty
 */
record DraftedField(String section, String key, String json, String comment) {

  String member() {
    return "\"" + key + "\": " + json;
  }

  /**
   * Returns the field as a top-level JSON member of {@code message}, wrapped in its section if it
   * has one.
   */
  String entry() {
    return section.isEmpty() ? member() : "\"" + section + "\": { " + member() + " }";
  }
}
