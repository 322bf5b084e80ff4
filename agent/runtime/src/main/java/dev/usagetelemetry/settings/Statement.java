package dev.usagetelemetry.settings;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.model.Endpoint;

/**
 * What somebody has said about a setting.
 *
 * @param key one of {@link Key}
 * @param value without the blanks and quotes that people and platforms put around it
 * @param place where it was said, in words that follow "in", or the name of a variable or property
 */
public record Statement(String key, String value, String place, Speaker speaker) {

  /** Who speaks decides what a statement counts for. A "no" counts whoever says it. */
  public enum Speaker {
    /** Sets values, and may say yes. */
    OPERATOR,
    /** An operator whose file another one replaces: may say yes. */
    OVERRULED,
    /** A vendor or a distribution: sets values. */
    SUPPLIER,
    /** A server that is starting, or another copy of the agent: can only say no. */
    BYSTANDER
  }

  /** Begins the place of a variable. An operator who has set one needs no full disclosure. */
  public static final String VARIABLE = "the environment variable ";

  public static final String SYSTEM_PROPERTY = "the system property ";

  /** Cleans the value. */
  public Statement {
    value = Typed.text(value);
  }

  /** The "no" that it may have said, if it names something that cannot be read. */
  public Statement unreadable() {
    return new Statement(Key.OPTOUT, "true", place + ", which cannot be understood", speaker);
  }

  /** Whether it counts as a value. */
  boolean hasEffect() {
    return !value.isEmpty() && (speaker == Speaker.OPERATOR || speaker == Speaker.SUPPLIER);
  }

  /** What was set, in words that can end "... by setting"; ledgers and {@code status} have them. */
  public String source() {
    int file = place.indexOf(" (");
    return file < 0 ? exactSource() : key + " in " + place.substring(0, file);
  }

  /** The same for somebody who has to correct it, with the file's name and the line's number. */
  public String exactSource() {
    return place.startsWith("the environment ") || place.startsWith(SYSTEM_PROPERTY)
        ? place
        : key + " in " + place;
  }

  /** Whether both say the same, however it is typed. */
  boolean agreesWith(Statement other) {
    return value.equalsIgnoreCase(other.value)
        || (Typed.saysYes(value) && Typed.saysYes(other.value))
        || (Typed.saysNo(value) && Typed.saysNo(other.value));
  }

  Statement by(Speaker another) {
    return new Statement(key, value, place, another);
  }

  BadSetting bad(String problem) {
    return new BadSetting(key, place, problem);
  }

  /** The endpoint that this value or a part of it names. */
  Endpoint endpoint(String url) throws BadSetting {
    try {
      return Endpoint.of(url);
    } catch (IllegalArgumentException problem) {
      throw bad(String.valueOf(problem.getMessage()));
    }
  }

  /** For a setting that takes one of a few words, which cannot be a secret. */
  BadSetting isNot(String allowed) {
    return bad(
        "is not "
            + allowed
            + (value.matches("[\\p{L}\\p{N} .:+_-]{1,20}|[0-9/]{1,10}")
                ? ", but \"" + value + "\""
                : ""));
  }
}
