package dev.usagetelemetry.report;

import dev.usagetelemetry.model.StringShape;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One value that may leave the process. There are only these seven kinds; data that fits none of
 * them is never sent. Exceptions from the constructors never repeat the value.
 */
public sealed interface Value extends MessagePart {

  /**
   * A whole number, such as a configured size or an epoch.
   *
   * @param value any
   */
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
     * Checks the sign.
     *
     * @throws IllegalArgumentException if negative, which servers sometimes use for "unknown"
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

  /**
   * Whether something is so.
   *
   * @param value whether it is
   */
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
     * Stands for the version of something that runs, if that version is not known. It fits every
     * released schema, and no collector takes it for a release.
     */
    static final Version MASK = new Version("0.0.0");

    /** The version that was read, or else the mask. */
    static Version orMask(@Nullable MessagePart read) {
      return read instanceof Version version ? version : MASK;
    }

    /**
     * Checks the shape.
     *
     * @throws IllegalArgumentException if the text has another shape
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
     * Checks the shape.
     *
     * @throws IllegalArgumentException if the name has another shape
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
   * How long the server has been up, or has counted.
   *
   * @param span since it started, or since the message before
   */
  record Uptime(TimeSpan span) implements Value {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.uptime(this);
    }
  }
}
