package dev.usagetelemetry.report;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A field's value, split into the part that may be sent and the part that the opt-in does not
 * cover. Either can be null if there is no such part.
 */
record TokenSplit(@Nullable MessagePart leaving, @Nullable MessagePart withheld) {

  static TokenSplit of(MessagePart value, Predicate<String> mayLeave) {
    return value.accept(new Splitter(mayLeave));
  }

  static TokenSplit whollyIf(boolean mayLeave, MessagePart value) {
    return mayLeave ? new TokenSplit(value, null) : new TokenSplit(null, value);
  }

  private static final class Splitter implements MessagePart.Visitor<TokenSplit> {
    private final Predicate<String> mayLeave;

    Splitter(Predicate<String> mayLeave) {
      this.mayLeave = mayLeave;
    }

    @Override
    public TokenSplit token(Value.Token part) {
      return whollyIf(mayLeave.test(part.name()), part);
    }

    /**
     * Withholds the whole list of members if any member's state may not be sent, since a partial
     * list would pass for a smaller cluster.
     */
    @Override
    public TokenSplit members(MessagePart.Members part) {
      return whollyIf(
          part.states().values().stream().map(Value.Token::name).allMatch(mayLeave), part);
    }

    @Override
    public TokenSplit tally(MessagePart.Tally part) {
      return byKey(part.counts(), MessagePart.Tally::new);
    }

    @Override
    public TokenSplit versions(MessagePart.Versions part) {
      return byKey(part.versions(), MessagePart.Versions::new);
    }

    /**
     * Splits a map into the keys that may be sent and those that are withheld. The part to send is
     * kept even if it is empty, since its absence would reveal that a key was withheld.
     */
    private <V> TokenSplit byKey(Map<String, V> all, Function<Map<String, V>, MessagePart> part) {
      var leaving = new LinkedHashMap<String, V>();
      var withheld = new LinkedHashMap<String, V>();
      all.forEach((token, value) -> (mayLeave.test(token) ? leaving : withheld).put(token, value));
      return new TokenSplit(part.apply(leaving), withheld.isEmpty() ? null : part.apply(withheld));
    }

    @Override
    public TokenSplit section(MessagePart.Section part) {
      throw new IllegalArgumentException("A section is split field by field");
    }

    @Override
    public TokenSplit whole(Value.Whole part) {
      return whollyIf(true, part);
    }

    @Override
    public TokenSplit count(Value.Count part) {
      return whollyIf(true, part);
    }

    @Override
    public TokenSplit flag(Value.Flag part) {
      return whollyIf(true, part);
    }

    @Override
    public TokenSplit version(Value.Version part) {
      return whollyIf(true, part);
    }

    @Override
    public TokenSplit pseudonym(Value.Pseudonym part) {
      return whollyIf(true, part);
    }

    @Override
    public TokenSplit uptime(Value.Uptime part) {
      return whollyIf(true, part);
    }

    @Override
    public TokenSplit versionTally(MessagePart.VersionTally part) {
      return whollyIf(true, part);
    }
  }
}
