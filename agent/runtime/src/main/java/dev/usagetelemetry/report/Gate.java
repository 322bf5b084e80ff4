package dev.usagetelemetry.report;

import dev.usagetelemetry.count.Counted;
import dev.usagetelemetry.expression.Reading;
import dev.usagetelemetry.expression.Readings;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Field.Vocabulary;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns what was read from a server into values that may be sent; an absent value gives empty. The
 * server's text leaves only as a version, a word that the profile lists, or a hashed id. An
 * unusable value throws {@link ReadingFailed}, whose message never contains it.
 */
final class Gate {

  private final Readings readings;
  private final Supplier<Pseudonyms> pseudonyms;

  Gate(Readings readings, Supplier<Pseudonyms> pseudonyms) {
    this.readings = readings;
    this.pseudonyms = pseudonyms;
  }

  /** Returns the value on which all deployments of the product agree, and withholds any other. */
  Optional<MessagePart> read(Field field) {
    var deployments = readings.readersOf(field);
    if (deployments.isEmpty()) {
      throw ReadingFailed.ended();
    }
    var value = read(field, deployments.get(0));
    for (var deployment : deployments.subList(1, deployments.size())) {
      var other = read(field, deployment);
      if (!other.equals(value) && !isBetween(value, other, read(field, deployments.get(0)))) {
        throw ReadingFailed.withheld(
            (value.isEmpty() || other.isEmpty() ? "is unknown in one of" : "differs between")
                + " the deployments of the product");
      }
    }
    return value;
  }

  private Optional<MessagePart> read(Field field, Readings deployment) {
    var reading = deployment.read(field);
    if (reading != null) {
      return field.kind().accept(new Conversion(reading));
    }
    // An id that is currently unknown, such as the leader's during an election, may be all zeros.
    return field.kind() instanceof FieldKind.Id id
            && id.zeroWhenAbsent()
            && !deployment.dependsOnGoneObject(field.source().expressions())
        ? Optional.of(new Value.Pseudonym(Pseudonyms.NONE))
        : Optional.empty();
  }

  /** Returns whether three readings in a row can be those of one number that changes. */
  private static boolean isBetween(
      Optional<MessagePart> before, Optional<MessagePart> other, Optional<MessagePart> after) {
    return (numberIn(other) - numberIn(before)) * (numberIn(after) - numberIn(other)) >= 0;
  }

  private static double numberIn(Optional<MessagePart> part) {
    if (part.orElse(null) instanceof Value.Whole whole) {
      return (double) whole.value();
    }
    return part.orElse(null) instanceof Value.Count count ? (double) count.value() : Double.NaN;
  }

  private final class Conversion implements FieldKind.Visitor<Optional<MessagePart>> {
    private final Reading reading;

    Conversion(Reading reading) {
      this.reading = reading;
    }

    @Override
    public Optional<MessagePart> whole(FieldKind.Whole kind) {
      return Optional.of(new Value.Whole(reading.whole()));
    }

    @Override
    public Optional<MessagePart> count(FieldKind.Count kind) {
      return Optional.of(new Value.Count(reading.count()));
    }

    @Override
    public Optional<MessagePart> flag(FieldKind.Flag kind) {
      return Optional.of(new Value.Flag(reading.flag()));
    }

    @Override
    public Optional<MessagePart> version(FieldKind.Version kind) {
      return Optional.of(versionIn(reading.version()));
    }

    @Override
    public Optional<MessagePart> id(FieldKind.Id kind) {
      var id = reading.id();
      return Optional.of(new Value.Pseudonym(pseudonyms.get().forId(id)));
    }

    @Override
    public Optional<MessagePart> token(FieldKind.Token kind) {
      return Optional.ofNullable(tokenFor(reading.token(kind.vocabulary()), kind.vocabulary()));
    }

    @Override
    public Optional<MessagePart> tally(FieldKind.Tally kind) {
      return Optional.of(countByToken(reading.tally(kind.vocabulary()), kind.vocabulary()));
    }

    @Override
    public Optional<MessagePart> versionTally(FieldKind.VersionTally kind) {
      return Optional.of(new MessagePart.VersionTally(VersionLists.count(reading.versionTally())));
    }

    @Override
    public Optional<MessagePart> versions(FieldKind.Versions kind) {
      return Optional.of(versionByToken(reading.versions(kind), kind));
    }

    @Override
    public Optional<MessagePart> members(FieldKind.Members kind) {
      var members = stateByPseudonym(reading.members(kind), kind.vocabulary());
      // A node knows at least itself, so an empty list of members means that nothing could be read.
      return members.states().isEmpty() ? Optional.empty() : Optional.of(members);
    }
  }

  private static Value.Version versionIn(String text) {
    return VersionText.find(text)
        .map(Value.Version::new)
        .orElseThrow(() -> new ReadingFailed("was text that is not a version"));
  }

  private static Value.@Nullable Token tokenFor(String text, Vocabulary vocabulary) {
    var listed = vocabulary.tokens().get(text);
    var token = listed == null ? vocabulary.otherwise() : listed;
    return token == null ? null : new Value.Token(token);
  }

  static MessagePart countByToken(Counted texts, Vocabulary vocabulary) {
    Map<String, Long> counts = new TreeMap<>();
    texts
        .byText()
        .forEach((text, count) -> {
          var token = tokenFor(text, vocabulary);
          if (token != null) {
            counts.merge(token.name(), count, Long::sum);
          }
        });
    if (texts.others() > 0 && vocabulary.otherwise() != null) {
      counts.merge(vocabulary.otherwise(), texts.others(), Long::sum);
    }
    return new MessagePart.Tally(counts);
  }

  /**
   * Returns the version of each installed plug-in or library that the profile lists. An unreadable
   * version becomes {@code 0.0.0}, since a missing key means "not installed". So does a library in
   * two versions, since one could hide a vulnerability of the other.
   */
  private static MessagePart versionByToken(List<Reading.Named> items, FieldKind.Versions kind) {
    Map<String, Value.Version> versions = new TreeMap<>();
    for (var each : items) {
      var token = tokenFor(each.name(), kind.vocabulary());
      if (token != null && kind.packages().containsKey(token.name())) {
        // A library's version may have four numbers, as in Jackson 2.13.4.2: the profile vouches
        // that it is no IP address.
        versions.merge(
            token.name(),
            orUnknown(VersionText.find(each.version())),
            (first, next) -> first.equals(next) ? first : Value.Version.UNKNOWN);
      } else if (token != null) {
        versions.merge(
            token.name(),
            orUnknown(VersionLists.find(each.version())),
            (first, next) -> first.equals(Value.Version.UNKNOWN) ? next : first);
      }
    }
    return new MessagePart.Versions(versions);
  }

  private static Value.Version orUnknown(Optional<String> version) {
    return version.map(Value.Version::new).orElse(Value.Version.UNKNOWN);
  }

  /**
   * Maps each cluster member's hashed id to its state. Skips a member whose state the profile has
   * no word for.
   */
  private MessagePart.Members stateByPseudonym(
      List<Reading.Member> members, Vocabulary vocabulary) {
    Map<UUID, Value.Token> states = new LinkedHashMap<>();
    for (var member : members) {
      var state = tokenFor(member.state(), vocabulary);
      if (state != null) {
        states.putIfAbsent(pseudonyms.get().forId(member.id()), state);
      }
    }
    return new MessagePart.Members(states);
  }
}
