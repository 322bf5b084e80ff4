package dev.usagetelemetry.report;

import dev.usagetelemetry.capture.ReadingFailed;
import dev.usagetelemetry.capture.Readings;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Field.Kind;
import dev.usagetelemetry.model.Field.Vocabulary;
import dev.usagetelemetry.model.VersionText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns what was read from a server into values that may be sent. It returns only the few types of
 * {@link Value}. Text from the server leaves only as a version, as a token that the profile lists,
 * or as a pseudonym. There is no way around this class: only it hands parts of a profile to a
 * {@link Message}.
 *
 * <p>An absent value gives empty. A value of the wrong type throws {@link ReadingFailed}, whose
 * message never contains the value.
 */
record Gate(Readings readings, Supplier<Pseudonyms> pseudonyms) {

  /** Reads the current value of a profile's field. */
  Optional<MessagePart> part(Field field) {
    var read = readings.read(field);
    return read == null ? Optional.empty() : Optional.ofNullable(part(field.kind(), read));
  }

  /**
   * @param read of the type that {@link Readings#read} promises for this kind
   */
  private @Nullable MessagePart part(Kind kind, Object read) {
    if (kind instanceof Kind.Whole) {
      return new Value.Whole((Long) read);
    } else if (kind instanceof Kind.Count) {
      return new Value.Count((Long) read);
    } else if (kind instanceof Kind.Flag) {
      return new Value.Flag((Boolean) read);
    } else if (kind instanceof Kind.Version) {
      return version((String) read);
    } else if (kind instanceof Kind.Id) {
      return new Value.Pseudonym(
          read == Readings.NOBODY ? Pseudonyms.NONE : pseudonyms.get().forId((String) read));
    } else if (kind instanceof Kind.Token token) {
      return token((String) read, token.vocabulary());
    } else if (kind instanceof Kind.Tally tally) {
      return tally((List<?>) read, tally.vocabulary());
    }
    return members((List<?>) read, ((Kind.Members) kind).vocabulary());
  }

  private static Value.Version version(String text) {
    return VersionText.find(text)
        .map(Value.Version::new)
        .orElseThrow(() -> new ReadingFailed("was text that is not a version"));
  }

  private static Value.@Nullable Token token(String text, Vocabulary vocabulary) {
    var listed = vocabulary.tokens().get(text);
    var token = listed == null ? vocabulary.otherwise() : listed;
    return token == null ? null : new Value.Token(token);
  }

  private static MessagePart tally(List<?> texts, Vocabulary vocabulary) {
    Map<String, Long> counts = new TreeMap<>();
    for (var text : texts) {
      var token = token((String) text, vocabulary);
      if (token != null) {
        counts.merge(token.name(), 1L, Long::sum);
      }
    }
    return new MessagePart.Tally(counts);
  }

  /** If two members have the same id, the first one counts. */
  private MessagePart members(List<?> members, Vocabulary vocabulary) {
    Map<UUID, Value.Token> states = new LinkedHashMap<>();
    for (var each : members) {
      var member = (Readings.Member) each;
      var state = token(member.state(), vocabulary);
      if (state != null) {
        states.putIfAbsent(pseudonyms.get().forId(member.id()), state);
      }
    }
    return new MessagePart.Members(states);
  }
}
