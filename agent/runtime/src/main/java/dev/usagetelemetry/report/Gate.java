package dev.usagetelemetry.report;

import dev.usagetelemetry.count.Counted;
import dev.usagetelemetry.expression.Reading;
import dev.usagetelemetry.expression.Readings;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Field.Vocabulary;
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
final class Gate implements Reading.Visitor<Optional<MessagePart>> {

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
    return reading == null ? Optional.empty() : reading.accept(this);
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

  @Override
  public Optional<MessagePart> whole(Reading.Whole reading) {
    return Optional.of(new Value.Whole(reading.value()));
  }

  @Override
  public Optional<MessagePart> count(Reading.Count reading) {
    return Optional.of(new Value.Count(reading.value()));
  }

  @Override
  public Optional<MessagePart> flag(Reading.Flag reading) {
    return Optional.of(new Value.Flag(reading.value()));
  }

  @Override
  public Optional<MessagePart> version(Reading.Version reading) {
    return Optional.of(versionIn(reading.text()));
  }

  @Override
  public Optional<MessagePart> id(Reading.Id reading) {
    return Optional.of(new Value.Pseudonym(pseudonyms.get().forId(reading.text())));
  }

  @Override
  public Optional<MessagePart> noId(Reading.NoId reading) {
    return Optional.of(new Value.Pseudonym(Pseudonyms.NONE));
  }

  @Override
  public Optional<MessagePart> token(Reading.Token reading) {
    return Optional.ofNullable(tokenFor(reading.text(), reading.vocabulary()));
  }

  @Override
  public Optional<MessagePart> tally(Reading.Tally reading) {
    return Optional.of(countByToken(reading.texts(), reading.vocabulary()));
  }

  @Override
  public Optional<MessagePart> versionTally(Reading.VersionTally reading) {
    return Optional.of(new MessagePart.VersionTally(VersionLists.count(reading.texts())));
  }

  @Override
  public Optional<MessagePart> versions(Reading.Versions reading) {
    return Optional.of(versionByToken(reading));
  }

  @Override
  public Optional<MessagePart> members(Reading.Members reading) {
    var members = stateByPseudonym(reading.members(), reading.vocabulary());
    // A node knows at least itself, so an empty list of members means that nothing could be read.
    return members.states().isEmpty() ? Optional.empty() : Optional.of(members);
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

  private static MessagePart countByToken(Counted texts, Vocabulary vocabulary) {
    Map<String, Long> counts = new TreeMap<>();
    texts
        .byText()
        .forEach(
            (text, count) -> {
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
  private static MessagePart versionByToken(Reading.Versions reading) {
    Map<String, Value.Version> versions = new TreeMap<>();
    for (var each : reading.versions()) {
      var token = tokenFor(each.name(), reading.vocabulary());
      if (token != null && reading.libraries().contains(token.name())) {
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
