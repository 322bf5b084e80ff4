package dev.usagetelemetry.settings;

/**
 * Where something was said about a setting. Code decides by the {@link Kind}; the words are only
 * for people.
 *
 * @param name of the variable, the property or the file; empty if the kind says all
 * @param line in the file, from 1; 0 for anything else
 * @param isUnreadable whether the statement stands for a file that is named here and cannot be read
 */
public record Origin(Kind kind, String name, int line, boolean isUnreadable) {

  /** The sources of settings and of answers about consent. */
  public enum Kind {
    ARGUMENTS("the agent's arguments"),
    PROPERTIES("the system properties"),
    ENVIRONMENT("the environment"),
    CONFIGURATION_FILE("the configuration file"),
    DISTRIBUTION("the distribution's defaults"),
    VENDORS_JAR("the vendor's jar"),
    POLICY_FILE("the policy file"),
    POLICY_LOCATION("the standard location"),
    JVM_OPTIONS("the options of the JVM"),
    UNREADABLE_JVM_OPTIONS("options of the JVM that this runtime cannot show"),
    ARGUMENTS_OF_A_COPY("the arguments of another copy"),
    UNREADABLE_ARGUMENTS_OF_A_COPY("arguments of a second copy that cannot be understood"),
    JAR_OF_A_COPY("the jar of another copy"),
    /** One that opts out or in. An operator who has set it needs no full disclosure. */
    VARIABLE("the environment variable"),
    /** One that is spelled like a variable that opts out or in. */
    PROPERTY("the system property"),
    /** See {@link TrialMark}. */
    TRIAL_MARK("the mark of preview or verify in coredump_filter"),
    /** The product's own switch, or a name in the configuration of an application. */
    PRODUCT_SETTING(""),
    /** One of those that gave no answer this time. */
    UNREADABLE_PRODUCT_SETTING("the agent cannot read"),
    /** The same, of a product that has not started, so that nothing is amiss yet. */
    UNREADY_PRODUCT_SETTING("the agent cannot read"),
    /** A setting that came too late and must not just be ignored. The name says which, and why. */
    LATE_SETTING(""),
    UNREADABLE_ENVIRONMENT("the environment of this process cannot be read");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  /** A source that needs no name. */
  public static Origin of(Kind kind) {
    return named(kind, "");
  }

  /** One variable or property. */
  public static Origin named(Kind kind, String name) {
    return new Origin(kind, name, 0, false);
  }

  Origin unreadable() {
    return new Origin(kind, name, line, true);
  }

  /** Whether it already says what was set, so that no key has to stand before it. */
  boolean namesTheSetting() {
    return kind == Kind.VARIABLE
        || kind == Kind.PROPERTY
        || kind == Kind.TRIAL_MARK
        || kind == Kind.LATE_SETTING
        || kind == Kind.UNREADABLE_ENVIRONMENT
        || kind == Kind.PRODUCT_SETTING
        || kind == Kind.UNREADABLE_PRODUCT_SETTING
        || kind == Kind.UNREADY_PRODUCT_SETTING;
  }

  /** Like {@code equals}, whose first call on a record loads dozens of classes. */
  boolean isSameAs(Origin other) {
    return kind == other.kind
        && name.equals(other.name)
        && line == other.line
        && isUnreadable == other.isUnreadable;
  }

  /** In words, without a file's name and line. */
  String brief() {
    return line > 0 ? kind.words : exact();
  }

  /** In words, for somebody who has to correct it. */
  String exact() {
    var detail = line > 0 ? " (" + name + ", line " + line + ")" : name.isEmpty() ? "" : " " + name;
    return (kind.words + detail).stripLeading()
        + (isUnreadable ? ", which cannot be understood" : "");
  }
}
