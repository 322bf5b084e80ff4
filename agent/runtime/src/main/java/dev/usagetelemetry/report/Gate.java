package dev.usagetelemetry.report;

import dev.usagetelemetry.capture.Counted;
import dev.usagetelemetry.capture.Reading;
import dev.usagetelemetry.capture.ReadingFailed;
import dev.usagetelemetry.capture.Readings;
import dev.usagetelemetry.model.Field;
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
final class Gate {

  private final Readings readings;
  private final Supplier<Pseudonyms> pseudonyms;

  Gate(Readings readings, Supplier<Pseudonyms> pseudonyms) {
    this.readings = readings;
    this.pseudonyms = pseudonyms;
  }

  /** Reads the current value of a profile's field. */
  Optional<MessagePart> read(Field field) {
    var read = readings.read(field);
    return read == null ? Optional.empty() : Optional.ofNullable(part(read));
  }

  private @Nullable MessagePart part(Reading read) {
    if (read instanceof Reading.Whole whole) {
      return new Value.Whole(whole.value());
    } else if (read instanceof Reading.Count count) {
      return new Value.Count(count.value());
    } else if (read instanceof Reading.Flag flag) {
      return new Value.Flag(flag.value());
    } else if (read instanceof Reading.Version version) {
      return version(version.text());
    } else if (read instanceof Reading.Id id) {
      return new Value.Pseudonym(pseudonyms.get().forId(id.text()));
    } else if (read instanceof Reading.NoId) {
      return new Value.Pseudonym(Pseudonyms.NONE);
    } else if (read instanceof Reading.Token token) {
      return token(token.text(), token.vocabulary());
    } else if (read instanceof Reading.Tally tally) {
      return tally(tally.texts(), tally.vocabulary());
    } else if (read instanceof Reading.VersionTally tally) {
      return new MessagePart.VersionTally(VersionLists.count(tally.texts()));
    } else if (read instanceof Reading.Versions versions) {
      return versions(versions.versions(), versions.vocabulary());
    } else if (read instanceof Reading.Members members) {
      return members(members.members(), members.vocabulary());
    }
    // Java 17 cannot check that a sealed type is covered. The text names no value.
    throw new IllegalStateException("no rule for " + read.getClass());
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

  private static MessagePart tally(Counted texts, Vocabulary vocabulary) {
    Map<String, Long> counts = new TreeMap<>();
    texts
        .byText()
        .forEach(
            (text, count) -> {
              var token = token(text, vocabulary);
              if (token != null) {
                counts.merge(token.name(), count, Long::sum);
              }
            });
    if (texts.others() > 0 && vocabulary.otherwise() != null) {
      counts.merge(vocabulary.otherwise(), texts.others(), Long::sum);
    }
    return new MessagePart.Tally(counts);
  }

  /** If two names have the same token, the first with a version counts. */
  private static MessagePart versions(List<Reading.Named> all, Vocabulary vocabulary) {
    Map<String, Value.Version> versions = new TreeMap<>();
    for (var each : all) {
      var token = token(each.name(), vocabulary);
      if (token != null) {
        VersionLists.find(each.version())
            .ifPresent(version -> versions.putIfAbsent(token.name(), new Value.Version(version)));
      }
    }
    return new MessagePart.Versions(versions);
  }

  /** If two members have the same id, the first one counts. */
  private MessagePart members(List<Reading.Member> members, Vocabulary vocabulary) {
    Map<UUID, Value.Token> states = new LinkedHashMap<>();
    for (var member : members) {
      var state = token(member.state(), vocabulary);
      if (state != null) {
        states.putIfAbsent(pseudonyms.get().forId(member.id()), state);
      }
    }
    return new MessagePart.Members(states);
  }
}
