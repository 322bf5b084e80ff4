package dev.usagetelemetry.report;

import dev.usagetelemetry.model.StringShape;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One value that may leave the process. There are only these seven kinds; data that fits none of
 * them is never sent. Exceptions from the constructors never repeat the value.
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
   * How many of something there are. A zero is a real zero; what could not be counted is absent.
   *
   * @param value 0 or more
   */
  record Count(long value) implements Value {
    /**
     * Rejects a negative count.
     *
     * @throws IllegalArgumentException if the value is negative, which servers sometimes use for
     *     "unknown"
     */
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
   * A version, build tag or commit id.
   *
   * @param text at most 64 characters, for instance {@code 23.10.0.0}, {@code oss-v23.10.0} or
   *     {@code 2091bb932}
   */
  record Version(String text) implements Value {

    /**
     * The placeholder for something that runs but whose version is unknown. It fits every released
     * schema, and no collector takes it for a release.
     */
    static final Version UNKNOWN = new Version("0.0.0");

    static Version orUnknown(@Nullable MessagePart read) {
      return read instanceof Version version ? version : UNKNOWN;
    }

    /**
     * Validates the text.
     *
     * @throws IllegalArgumentException if the text does not look like a version
     */
    public Version {
      StringShape.VERSION.require(text);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.version(this);
    }
  }

  /**
   * A word from a fixed list, such as {@code Leader}.
   *
   * @param name a capital, then at most 39 letters and digits
   */
  record Token(String name) implements Value {
    /**
     * Validates the name.
     *
     * @throws IllegalArgumentException if the name does not look like a token
     */
    public Token {
      StringShape.TOKEN.require(name);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.token(this);
    }
  }

  /**
   * An id from {@link Pseudonyms}, or the random id of a receipt.
   *
   * @param id sent in lower case
   */
  record Pseudonym(UUID id) implements Value {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.pseudonym(this);
    }
  }

  /**
   * How long the server has been up, or how long its counters have counted.
   *
   * @param span the time since the server started, or since the previous message
   */
  record Uptime(TimeSpan span) implements Value {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.uptime(this);
    }
  }
}
