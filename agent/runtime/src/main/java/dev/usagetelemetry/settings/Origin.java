package dev.usagetelemetry.settings;

/**
 * The source of a setting's value. Code decides by the {@link Kind}; the descriptions are only for
 * people.
 *
 * @param name the name of the variable, the property or the file; empty if the kind needs none
 * @param line the line in the file, from 1; 0 for any other source
 * @param isUnreadable whether this source names a file that cannot be read, so that an opt-out is
 *     assumed
 */
public record Origin(Kind kind, String name, int line, boolean isUnreadable) {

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
    /** An environment variable that opts out or in. */
    VARIABLE("the environment variable"),
    /** A system property that is spelled like an environment variable that opts out or in. */
    PROPERTY("the system property"),
    /**
     * A word after the jar or the main class that is spelled like a variable that opts out or in.
     */
    PROGRAM_ARGUMENT("the program's argument"),
    /**
     * The bits in Linux's {@code coredump_filter} with which the commands {@code preview} and
     * {@code verify} opt out the processes that they start.
     */
    PREVIEW_MARK("the mark of preview or verify in coredump_filter"),
    COMMAND("the command optout"),

    /** An operator's empty {@code endpoint}. The origin's name says where it is set. */
    EMPTY_ENDPOINT("an empty endpoint in"),
    /** The product's own telemetry switch, or a property in the configuration of an application. */
    PRODUCT_SETTING(""),
    /**
     * A product's telemetry switch, an application's configuration, the system properties or the
     * policy could not be read this time.
     */
    UNREADABLE_SOURCE("the agent cannot read"),
    /**
     * An unreadable telemetry switch or configuration of a product that is not running. It holds
     * messages back without a warning of its own.
     */
    UNREADY_PRODUCT_SETTING("the agent cannot read"),
    /**
     * A setting that came too late to be obeyed and must not just be ignored. The origin's name
     * says which setting, and why.
     */
    LATE_SETTING(""),
    UNREADABLE_ENVIRONMENT("the environment of this process cannot be read");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  public static Origin of(Kind kind) {
    return named(kind, "");
  }

  public static Origin named(Kind kind, String name) {
    return new Origin(kind, name, 0, false);
  }

  Origin unreadable() {
    return new Origin(kind, name, line, true);
  }

  /**
   * Returns whether this origin's description already names the setting, so that no key has to
   * precede it.
   */
  boolean namesTheSetting() {
    return kind == Kind.VARIABLE
        || kind == Kind.PROPERTY
        || kind == Kind.PROGRAM_ARGUMENT
        || kind == Kind.PREVIEW_MARK
        || kind == Kind.COMMAND
        || kind == Kind.EMPTY_ENDPOINT
        || kind == Kind.LATE_SETTING
        || kind == Kind.UNREADABLE_ENVIRONMENT
        || kind == Kind.PRODUCT_SETTING
        || kind == Kind.UNREADABLE_SOURCE
        || kind == Kind.UNREADY_PRODUCT_SETTING;
  }

  /**
   * Compares like {@code equals}, but avoids that method, whose first call on a record loads dozens
   * of classes.
   */
  boolean isSameAs(Origin other) {
    return kind == other.kind
        && name.equals(other.name)
        && line == other.line
        && isUnreadable == other.isUnreadable;
  }

  /** Describes the source in words, without a file's name and line number. */
  String brief() {
    return line > 0 ? kind.words : exact();
  }

  /** Describes the source in words, with the name and line number if it is a file. */
  String exact() {
    var detail = line > 0 ? " (" + name + ", line " + line + ")" : name.isEmpty() ? "" : " " + name;
    return (kind.words + detail).stripLeading()
        + (isUnreadable ? ", which cannot be understood" : "");
  }
}
