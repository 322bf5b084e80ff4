package dev.usagetelemetry.settings;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;

/**
 * One value that one source gives for a setting.
 *
 * @param value the value, without the blanks and quotes that people and platforms put around it
 */
public record Statement(String key, String value, Origin origin, Authority authority) {

  /** What a statement's source is allowed to do. Every source may opt out. */
  public enum Authority {
    /** May set a value and may opt in. An operator's sources have this authority. */
    FULL,
    /**
     * May opt in or out, but sets no other value. An operator's configuration file that another
     * file overrules has this authority.
     */
    CONSENT_ONLY,
    /** May set a value, but cannot opt in. A vendor and a distribution have this authority. */
    VALUE_ONLY,
    /**
     * May only opt out or restrict. Properties that a server sets after premain, and another copy
     * of the agent, have this authority.
     */
    OPT_OUT_ONLY
  }

  public Statement {
    value = Typed.text(value);
  }

  /**
   * Returns the opt-out that is assumed if the file which this setting names is unreadable, since
   * that file may have opted out.
   */
  public Statement unreadable() {
    return new Statement(Key.OPTOUT, "true", origin.unreadable(), authority);
  }

  boolean hasEffect() {
    return !value.isEmpty() && (authority == Authority.FULL || authority == Authority.VALUE_ONLY);
  }

  /**
   * Describes what was set and where, in words that can follow "... by setting". Ledger files and
   * the command {@code status} show this.
   */
  public String source() {
    return origin.namesTheSetting() ? origin.brief() : key + " in " + origin.brief();
  }

  /** Describes what was set and where, with the name and line number if it was in a file. */
  public String exactSource() {
    return origin.namesTheSetting() ? origin.exact() : key + " in " + origin.exact();
  }

  /**
   * Returns whether this is the setting {@code optout} with any value but a clear "no", such as
   * {@code false}.
   */
  public boolean optsOut() {
    return key.equals(Key.OPTOUT) && !Typed.saysNo(value);
  }

  /**
   * Returns whether this setting holds until the JVM restarts. False only for an opt-out that is
   * assumed because a product's own settings or the system properties are unreadable for now.
   */
  public boolean isLasting() {
    return origin.kind() != Origin.Kind.UNREADABLE_SOURCE
        && origin.kind() != Origin.Kind.UNREADY_PRODUCT_SETTING;
  }

  /** Returns whether this is the setting {@code optin} with a clear "no", such as {@code false}. */
  public boolean declines() {
    return key.equals(Key.OPTIN) && Typed.saysNo(value);
  }

  public boolean isByVariable() {
    return origin.kind() == Origin.Kind.VARIABLE;
  }

  public boolean repeats(Statement other) {
    return key.equals(other.key) && value.equals(other.value) && origin.isSameAs(other.origin);
  }

  /**
   * Returns whether both values mean the same, ignoring case and the different spellings of true
   * and false.
   */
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

  LogText repeated() {
    return BadSetting.printable(LogLine.SETTING_REPEATED, key, origin.exact())
        .followedBy(commentHint());
  }

  LogText uselessItem(String item, String expected) {
    return BadSetting.printable(LogLine.USELESS_POLICY_ITEM, key, origin.exact(), item, expected)
        .followedBy(commentHint());
  }

  private String commentHint() {
    return value.contains(" #") || value.contains("\t#")
        ? "; put the comment on a line of its own"
        : "";
  }

  Endpoint endpoint(String url) throws BadSetting {
    try {
      return Endpoint.of(url);
    } catch (IllegalArgumentException problem) {
      throw bad(String.valueOf(problem.getMessage()));
    }
  }

  /**
   * Returns the error for a value that is not allowed. It quotes a short value, so use it only for
   * settings that cannot hold a secret.
   */
  BadSetting isNot(String allowed) {
    return bad(
        "is not "
            + allowed
            + (value.matches("[\\p{L}\\p{N} .:+_-]{1,20}|[0-9/]{1,10}")
                ? ", but \"" + value + "\""
                : ""));
  }
}
