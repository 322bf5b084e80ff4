package dev.usagetelemetry.cli.init;

/**
 * One field of a first message.
 *
 * @param section the section that it belongs to; empty for a field at the top of the message
 * @param json its value in the profile
 * @param comment what the guess is based on; may be empty
 */
record DraftedField(String section, String key, String json, String comment) {

  /** As a member of its section. */
  String member() {
    return "\"" + key + "\": " + json;
  }

  /** As a member of the message, in a section that has nothing else. */
  String entry() {
    return section.isEmpty() ? member() : "\"" + section + "\": { " + member() + " }";
  }
}
