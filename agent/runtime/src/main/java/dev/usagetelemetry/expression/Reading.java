package dev.usagetelemetry.expression;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.count.Counted;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Field.Alternatives;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.reflect.Numbers;
import dev.usagetelemetry.reflect.ReadingFailed;
import dev.usagetelemetry.reflect.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The raw value that was read from a server for one field, with a method for each kind of field.
 * Each method throws {@link ReadingFailed} if the value is not of its kind. No result may be sent
 * as it is: {@code report.Gate} turns it into a value that may be.
 */
public final class Reading {

  /** The name and version of an item such as a plug-in. The version is empty if it has none. */
  public record Named(String name, String version) {}

  /** The raw id and state of a cluster's member. */
  public record Member(String id, String state) {}

  private final Readings readings;
  private final Elements elements;
  private final Field field;
  private final Object value;

  private Reading(Readings readings, Elements elements, Field field, Object value) {
    this.readings = readings;
    this.elements = elements;
    this.field = field;
    this.value = value;
  }

  /** Reads a field; null if it is absent. */
  static @Nullable Reading of(Readings readings, Elements elements, Field field) {
    var value = valueOf(field, readings);
    return value == null ? null : new Reading(readings, elements, field, value);
  }

  /** Returns a whole number as it is, and a time in the field's unit, or in seconds without one. */
  public long whole() {
    var time = Numbers.time(value);
    if (value instanceof Number number) {
      return Numbers.toLongExact(number);
    } else if (time == null || field.unit() == Field.Unit.BYTES) {
      throw ReadingFailed.wrongType(value, "a whole number");
    }
    try {
      return field.unit() == Field.Unit.MILLISECONDS ? time.toMillis() : time.toSeconds();
    } catch (ArithmeticException overflow) {
      throw new ReadingFailed("was too large");
    }
  }

  public long count() {
    var size = elements.count(value);
    var count = size == null ? whole() : size;
    if (count < 0) {
      throw new ReadingFailed("was a negative count");
    }
    return count;
  }

  public boolean flag() {
    if (value instanceof Boolean flag) {
      return flag;
    }
    throw ReadingFailed.wrongType(value, "true or false");
  }

  /** Returns the server's text, from whose beginning the version is taken later. */
  public String version() {
    return readings.markedIfDistributed(field, ModuleVersions.text(value));
  }

  public String id() {
    return Texts.identifying(value);
  }

  /** Returns the text under which a vocabulary would list the value. */
  public String token(Field.Vocabulary vocabulary) {
    return keyOf(value, vocabulary);
  }

  /** Returns how often each such text occurs among the elements, or among the counted calls. */
  public Counted tally(Field.Vocabulary vocabulary) {
    return value instanceof Counted calls
        ? calls
        : new Counted(byText(each -> keyOf(each, vocabulary)), 0);
  }

  /** Returns how often each raw version text occurs among the elements. */
  public Map<String, Long> versionTally() {
    return byText(Texts::printed);
  }

  /**
   * Returns a value's text, or a duration's seconds if the profile lists no token for its text. The
   * key of a class may also be {@code class a.B}.
   */
  private static String keyOf(Object value, Field.Vocabulary vocabulary) {
    if (value instanceof Class<?> && vocabulary.tokens().containsKey(value.toString())) {
      return value.toString();
    }
    var text = Texts.comparable(value);
    return value instanceof Duration time
            && time.getNano() == 0
            && !vocabulary.tokens().containsKey(text)
        ? Long.toString(time.getSeconds())
        : text;
  }

  private List<Object> several(@Nullable List<Object> all) {
    if (all == null) {
      throw ReadingFailed.wrongType(value, "several values");
    }
    return all;
  }

  private List<Object> filledElements() {
    return several(elements.of(value)).stream()
        .filter(each -> elements.content(each) != null)
        .toList();
  }

  private Map<String, Long> byText(Function<Object, String> text) {
    return several(elements.contents(value)).stream().collect(groupingBy(text, counting()));
  }

  public List<Named> versions(FieldKind.Versions as) {
    var all = filledElements();
    var versions = new ArrayList<Named>();
    for (var each : all) {
      var name = readings.first(as.name(), each);
      var version = versionOfElement(as, each);
      if (name != null) {
        versions.add(
            new Named(
                keyOf(name, as.vocabulary()), version == null ? "" : ModuleVersions.text(version)));
      }
    }
    if (versions.isEmpty() && !all.isEmpty()) {
      throw new ReadingFailed("had no element with a name");
    }
    return versions;
  }

  /** Returns null for a withheld version, so that it does not cost the other elements' versions. */
  private @Nullable Object versionOfElement(FieldKind.Versions as, Object element) {
    try {
      return readings.first(as.version(), element, true);
    } catch (ReadingFailed failed) {
      if (!failed.isWithheld()) {
        throw failed;
      }
      return readings.tolerant().first(as.version(), element, true);
    }
  }

  public List<Member> members(FieldKind.Members as) {
    var members = new ArrayList<Member>();
    for (var each : filledElements()) {
      var id = readings.first(as.id(), each);
      var state = readings.read(as.state(), each);
      if (id != null && state != null) {
        members.add(new Member(Texts.identifying(id), Texts.comparable(state)));
      }
    }
    return members;
  }

  private static @Nullable Object valueOf(Field field, Readings readings) {
    if (field.kind() instanceof FieldKind.Tally && field.span() == Field.Span.USES) {
      return field.captureNames().stream()
          .flatMap(name -> Stream.ofNullable(readings.counted(name)))
          .findFirst()
          .orElse(null);
    } else if (field.source() instanceof Alternatives ways) {
      return field.kind() instanceof FieldKind.Version
          ? versionFrom(ways, readings)
          : readings.first(ways.expressions(), null, field.kind().canRevealText());
    }
    return readings.read(field.source(), null);
  }

  /**
   * If a version is withheld, it may still come from the profile's other expressions. A version
   * from outside the profile never stands in for an unknown one, since the server may have been
   * upgraded.
   */
  private static @Nullable Object versionFrom(Alternatives ways, Readings readings) {
    try {
      var isUnknown = !ways.own().isEmpty() && readings.captured.isHostClassGone();
      return firstVersion(readings, isUnknown ? ways.own() : ways.expressions());
    } catch (ReadingFailed failed) {
      var other = failed.isWithheld() ? firstVersion(readings.tolerant(), ways.own()) : null;
      if (other == null) {
        throw failed;
      }
      return other;
    }
  }

  /** Prefers a later value with a version to a text such as "Development Snapshot". */
  private static @Nullable Object firstVersion(Readings readings, List<Expr> alternatives) {
    Object other = null;
    for (var alternative : alternatives) {
      var value = readings.first(List.of(alternative), null, true);
      if (value != null && VersionText.find(ModuleVersions.text(value)).isPresent()) {
        return value;
      } else if (value == null && readings.dependsOnGoneObject(alternative)) {
        break;
      }
      other = other == null ? value : other;
    }
    return other;
  }
}
