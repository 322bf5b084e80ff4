package dev.usagetelemetry.cli.init;

/** One field in a section of the message that {@code init} drafts. */
record DraftedField(String section, String key, String json) {

  /** The section for all flags, numbers and tokens. Each count has a section of its own. */
  static final String CONFIGURATION = "configuration";

  boolean isSetting() {
    return section.equals(CONFIGURATION);
  }

  String member() {
    return "\"" + key + "\": " + json;
  }

  /** Returns the field inside its section, as a JSON member of {@code message}. */
  String entry() {
    return "\"" + section + "\": { " + member() + " }";
  }
}
