package dev.usagetelemetry.settings;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;

/**
 * What somebody has said about a setting.
 *
 * @param key one of {@link Key}
 * @param value without the blanks and quotes that people and platforms put around it
 */
public record Statement(String key, String value, Origin origin, Authority authority) {

  /** What a statement can do. With any of them it can opt out. */
  public enum Authority {
    /** Sets a value, and may opt in: an operator. */
    FULL,
    /** May opt in, but sets no value: an operator's file that another one replaces. */
    CONSENT_ONLY,
    /** Sets a value, but cannot opt in: a vendor or a distribution. */
    VALUE_ONLY,
    /** Can only say no or restrict: a server that is starting, or another copy of the agent. */
    OPT_OUT_ONLY
  }

  /** Cleans the value. */
  public Statement {
    value = Typed.text(value);
  }

  /** The "no" that it may have said, if it names something that cannot be read. */
  public Statement unreadable() {
    return new Statement(Key.OPTOUT, "true", origin.unreadable(), authority);
  }

  /** Whether it counts as a value. */
  boolean hasEffect() {
    return !value.isEmpty() && (authority == Authority.FULL || authority == Authority.VALUE_ONLY);
  }

  /** What was set, in words that can end "... by setting"; ledgers and {@code status} have them. */
  public String source() {
    return origin.namesTheSetting() ? origin.brief() : key + " in " + origin.brief();
  }

  /** The same for somebody who has to correct it, with the file's name and the line's number. */
  public String exactSource() {
    return origin.namesTheSetting() ? origin.exact() : key + " in " + origin.exact();
  }

  /** Whether it opts out. A value that is unclear does. */
  public boolean optsOut() {
    return key.equals(Key.OPTOUT) && !Typed.saysNo(value);
  }

  /** Whether it holds until the restart, and not only until somebody asks again. */
  public boolean isLasting() {
    return origin.kind() != Origin.Kind.UNREADABLE_PRODUCT_SETTING
        && origin.kind() != Origin.Kind.UNREADY_PRODUCT_SETTING;
  }

  /** Whether it is a "no" to an opt-in. */
  public boolean declines() {
    return key.equals(Key.OPTIN) && Typed.saysNo(value);
  }

  /** Whether an environment variable that opts out or in has said it. */
  public boolean isByVariable() {
    return origin.kind() == Origin.Kind.VARIABLE;
  }

  /** Whether it is the other one, heard once more. */
  public boolean repeats(Statement other) {
    return key.equals(other.key) && value.equals(other.value) && origin.isSameAs(other.origin);
  }

  /** Whether both say the same, however it is typed. */
  boolean agreesWith(Statement other) {
    return value.equalsIgnoreCase(other.value)
        || (Typed.saysYes(value) && Typed.saysYes(other.value))
        || (Typed.saysNo(value) && Typed.saysNo(other.value));
  }

  Statement by(Authority another) {
    return new Statement(key, value, origin, another);
  }

  BadSetting bad(String problem) {
    return new BadSetting(key, origin, problem.concat(commentHint()));
  }

  /** The note that it replaces an earlier value. */
  LogText repeated() {
    return BadSetting.printable(LogLine.SETTING_REPEATED, key, origin.exact())
        .followedBy(commentHint());
  }

  /** The note that an item of its list can match nothing. */
  LogText uselessItem(String item, String expected) {
    return BadSetting.printable(LogLine.USELESS_POLICY_ITEM, key, origin.exact(), item, expected)
        .followedBy(commentHint());
  }

  private String commentHint() {
    return value.contains(" #") || value.contains("\t#")
        ? "; put the comment on a line of its own"
        : "";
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
