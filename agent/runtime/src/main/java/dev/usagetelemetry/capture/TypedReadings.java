package dev.usagetelemetry.capture;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.capture.Reading.Member;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Field.Alternatives;
import dev.usagetelemetry.model.Field.Kind;
import dev.usagetelemetry.model.VersionText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives the value of a field's expressions the type that the profile has declared for it. */
final class TypedReadings {

  private final Readings readings;
  private final Elements elements;

  TypedReadings(Readings readings, Elements elements) {
    this.readings = readings;
    this.elements = elements;
  }

  /** As {@link Readings#read(Field)}. */
  @Nullable Reading of(Field field) {
    var kind = field.kind();
    if (kind instanceof Kind.Tally tally && field.span() == Field.Span.USES) {
      return field.captureNames().stream()
          .flatMap(name -> Stream.ofNullable(readings.counted(name)))
          .findFirst()
          .map(counted -> new Reading.Tally(counted, tally.vocabulary()))
          .orElse(null);
    }
    var value =
        field.source() instanceof Alternatives ways
            ? valueFor(kind, ways.expressions())
            : readings.read(field.source(), null);
    if (value == null) {
      return kind instanceof Kind.Id id
              && id.zeroWhenAbsent()
              && !readings.dependsOnGoneObject(field.source().expressions())
          ? new Reading.NoId()
          : null;
    } else if (kind instanceof Kind.Whole) {
      return new Reading.Whole(whole(value));
    } else if (kind instanceof Kind.Count) {
      return new Reading.Count(count(value));
    } else if (kind instanceof Kind.Flag) {
      if (value instanceof Boolean flag) {
        return new Reading.Flag(flag);
      }
      throw ReadingFailed.wrongType(value, "true or false");
    } else if (kind instanceof Kind.Version) {
      return new Reading.Version(Comparing.text(value));
    } else if (kind instanceof Kind.Id) {
      return new Reading.Id(Comparing.text(value));
    } else if (kind instanceof Kind.Token token) {
      return new Reading.Token(Comparing.text(value), token.vocabulary());
    } else if (kind instanceof Kind.Tally tally) {
      return new Reading.Tally(new Counted(byText(value), 0), tally.vocabulary());
    } else if (kind instanceof Kind.VersionTally) {
      return new Reading.VersionTally(byText(value));
    } else if (kind instanceof Kind.Versions versions) {
      return new Reading.Versions(versions(elements(value), versions), versions.vocabulary());
    }
    var cluster = (Kind.Members) kind;
    return new Reading.Members(members(elements(value), cluster), cluster.vocabulary());
  }

  /**
   * A number as a long; for a duration, its seconds. A fraction or a number that is too large
   * fails, since a truncated one would be wrong.
   */
  private static Long whole(Object value) {
    var number = Numbers.of(value);
    if (number == null) {
      throw ReadingFailed.wrongType(value, "a whole number");
    }
    return Numbers.toLongExact(number);
  }

  private Long count(Object value) {
    var size = elements.count(value);
    var count = size == null ? whole(value) : size;
    if (count < 0) {
      throw new ReadingFailed("was a negative count");
    }
    return count;
  }

  private List<Object> elements(Object value) {
    var all = elements.of(value);
    if (all == null) {
      throw ReadingFailed.wrongType(value, "several values");
    }
    return all;
  }

  private Map<String, Long> byText(Object value) {
    return elements(value).stream().collect(groupingBy(Comparing::text, counting()));
  }

  private List<Reading.Named> versions(List<Object> all, Kind.Versions as) {
    var versions = new ArrayList<Reading.Named>();
    for (var each : all) {
      var name = readings.first(as.name(), each);
      var version = readings.first(as.version(), each, true);
      if (name != null && version != null) {
        versions.add(new Reading.Named(Comparing.text(name), Comparing.text(version)));
      }
    }
    if (versions.isEmpty() && !all.isEmpty()) {
      throw new ReadingFailed("had no element with a name and a version");
    }
    return versions;
  }

  private List<Member> members(List<Object> all, Kind.Members as) {
    var members = new ArrayList<Member>();
    for (var each : all) {
      var id = readings.first(as.id(), each);
      var state = readings.read(as.state(), each);
      if (id != null && state != null) {
        members.add(new Member(Comparing.text(id), Comparing.text(state)));
      }
    }
    return members;
  }

  /** For a version, a text such as "Development Snapshot" counts only if nothing better follows. */
  private @Nullable Object valueFor(Kind kind, List<Expr> alternatives) {
    if (!(kind instanceof Kind.Version)) {
      return readings.first(alternatives, null, kind.canRevealText());
    }
    Object other = null;
    for (var alternative : alternatives) {
      var value = readings.first(List.of(alternative), null, kind.canRevealText());
      if (value != null && VersionText.find(Comparing.text(value)).isPresent()) {
        return value;
      } else if (value == null && readings.dependsOnGoneObject(alternative)) {
        break;
      }
      other = other == null ? value : other;
    }
    return other;
  }
}
