package dev.usagetelemetry.report;

import dev.usagetelemetry.model.StringShape;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One value that may leave the process; data that fits none of these kinds is never sent.
 * Exceptions from the constructors never repeat the value.
 */
public sealed interface Value extends MessagePart {

  /** A whole number of any sign, such as a configured size or an epoch. */
  record Whole(long value) implements Value {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.whole(this);
    }
  }

  /**
   * A count of 0 or more. A zero is a real zero: what could not be counted is left out of the
   * message.
   */
  record Count(long value) implements Value {
    /** Rejects a negative count, which servers sometimes use for "unknown". */
    public Count {
      if (value < 0) {
        throw new IllegalArgumentException("A count cannot be negative");
      }
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.count(this);
    }
  }

  record Flag(boolean value) implements Value {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.flag(this);
    }
  }

  /**
   * A version, build tag or commit id of at most 64 characters, such as {@code 23.10.0.0}, {@code
   * oss-v23.10.0} or {@code 2091bb932}.
   */
  record Version(String text) implements Value {

    /**
     * The placeholder for an unknown version. It fits every released schema, and no collector takes
     * it for a release.
     */
    static final Version UNKNOWN = new Version("0.0.0");

    static Version orUnknown(@Nullable MessagePart read) {
      return read instanceof Version version ? version : UNKNOWN;
    }

    public Version {
      StringShape.VERSION.require(text);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.version(this);
    }
  }

  /** A word from a fixed list, such as {@code Leader}. */
  record Token(String name) implements Value {
    /** Rejects a name that is not a capital followed by at most 39 letters and digits. */
    public Token {
      StringShape.TOKEN.require(name);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.token(this);
    }
  }

  /**
   * A hashed id from {@link Pseudonyms}, or a message's own random id (its receipt). It is sent in
   * lower case.
   */
  record Pseudonym(UUID id) implements Value {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.pseudonym(this);
    }
  }

  /** How long the server has been up, or how long its counters have counted for this message. */
  record Uptime(TimeSpan span) implements Value {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.uptime(this);
    }
  }
}
