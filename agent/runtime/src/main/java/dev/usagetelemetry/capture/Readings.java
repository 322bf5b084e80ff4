package dev.usagetelemetry.capture;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.capture.Reading.Member;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Field.Alternatives;
import dev.usagetelemetry.model.Field.Cases;
import dev.usagetelemetry.model.Field.Kind;
import dev.usagetelemetry.model.Field.Source;
import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.profile.DerivedFromText;
import dev.usagetelemetry.profile.PerElementLets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the expressions of one profile on the objects that it has captured. Created for each
 * report, so that a {@code let} is read once and the report shows one moment.
 *
 * <p>Null always means absent: a capture that has not happened, a member that this version does not
 * have, an empty Optional. It makes all further steps absent, and is never an error and never zero.
 * Only a server's exception or a value of the wrong type is a {@link ReadingFailed}.
 */
public final class Readings {

  private final Map<String, List<Expr>> lets;
  private final CapturedObjects captured;
  private final Counts counts;
  private final Members members;
  private final Elements elements;
  private final Evaluation evaluation;
  private final Set<String> perElementLets;
  private final DerivedFromText derived;
  private final Map<String, Optional<Object>> letValues = new ConcurrentHashMap<>();

  /** For a profile without counters. */
  public Readings(
      Map<String, List<Expr>> lets,
      CapturedObjects captured,
      Consumer<Class<?>> opener,
      JvmClasses jvm) {
    this(lets, captured, Counts.NONE, opener, jvm);
  }

  /**
   * @param lets of the profile, in its order
   * @param opener opens the package of a class to this code
   * @param jvm the classes that are loaded; none is ever loaded for a profile
   */
  public Readings(
      Map<String, List<Expr>> lets,
      CapturedObjects captured,
      Counts counts,
      Consumer<Class<?>> opener,
      JvmClasses jvm) {
    this.counts = counts;
    this.lets = lets;
    this.captured = captured;
    this.members = new Members(opener);
    this.elements = new Elements(members);
    this.derived = new DerivedFromText(lets);
    this.evaluation =
        new Evaluation(
            this,
            captured,
            members,
            elements,
            new ElementSteps(members, elements),
            new LoadedClasses(jvm),
            derived);
    this.perElementLets = PerElementLets.in(lets);
  }

  /**
   * The current value of a field.
   *
   * @return null if it is absent
   * @throws ReadingFailed if it has another type, or if it would be a number or a version that was
   *     made of a text, which can only be compared
   */
  public @Nullable Reading read(Field field) {
    var kind = field.kind();
    if (kind instanceof Kind.Tally tally && field.span() == Field.Span.USES) {
      return field.captureNames().stream()
          .flatMap(name -> Stream.ofNullable(counts.of(name)))
          .findFirst()
          .map(counted -> new Reading.Tally(counted, tally.vocabulary()))
          .orElse(null);
    }
    var value =
        field.source() instanceof Alternatives ways
            ? valueFor(kind, ways.expressions())
            : read(field.source(), null);
    if (value == null) {
      return kind instanceof Kind.Id id
              && id.zeroWhenAbsent()
              && !dependsOnGoneObject(field.source().expressions())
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
      var name = first(as.name(), each);
      var version = first(as.version(), each, true);
      if (name != null && version != null) {
        versions.add(new Reading.Named(Comparing.text(name), Comparing.text(version)));
      }
    }
    if (versions.isEmpty() && !all.isEmpty()) {
      throw new ReadingFailed("had no element with a name and a version");
    }
    return versions;
  }

  /** The time that the counts cover; empty if there are none. */
  public Optional<Duration> countedFor() {
    return Optional.ofNullable(counts.period());
  }

  private List<Member> members(List<Object> all, Kind.Members as) {
    var members = new ArrayList<Member>();
    for (var each : all) {
      var id = first(as.id(), each);
      var state = read(as.state(), each);
      if (id != null && state != null) {
        members.add(new Member(Comparing.text(id), Comparing.text(state)));
      }
    }
    return members;
  }

  /**
   * Whether a condition holds.
   *
   * @throws ReadingFailed if that is unknown
   */
  public boolean holds(List<Expr> alternatives) {
    var value = first(alternatives, null);
    if (value instanceof Boolean holds) {
      return holds;
    }
    throw value == null
        ? new ReadingFailed("has no value")
        : ReadingFailed.wrongType(value, "true or false");
  }

  /** The text of the first of several expressions that gives a value. */
  public @Nullable String text(List<Expr> alternatives) {
    var value = first(alternatives, null);
    return value == null ? null : Comparing.text(value);
  }

  /**
   * The value of a source, null if it is absent. For cases, it is the token of the first condition
   * that holds, or an empty text if none does. It is absent if all conditions are unknown.
   */
  @Nullable Object read(Source source, @Nullable Object it) {
    if (source instanceof Alternatives alternatives) {
      return first(alternatives.expressions(), it);
    }
    @Nullable Object none = null;
    for (var each : ((Cases) source).cases()) {
      var holds = evaluation.test(each.condition(), it);
      if (holds != null && holds) {
        return each.token();
      }
      if (holds == null && dependsOnGoneObject(each.condition())) {
        return null;
      }
      none = holds == null ? none : "";
    }
    return none;
  }

  /** The first of several expressions that gives a value. */
  public @Nullable Object first(List<Expr> alternatives, @Nullable Object it) {
    return first(alternatives, it, false);
  }

  /** For a version, a text such as "Development Snapshot" counts only if nothing better follows. */
  private @Nullable Object valueFor(Kind kind, List<Expr> alternatives) {
    if (!(kind instanceof Kind.Version)) {
      return first(alternatives, null, kind.canRevealText());
    }
    Object other = null;
    for (var alternative : alternatives) {
      var value = first(List.of(alternative), null, kind.canRevealText());
      if (value != null && VersionText.find(Comparing.text(value)).isPresent()) {
        return value;
      } else if (value == null && dependsOnGoneObject(alternative)) {
        break;
      }
      other = other == null ? value : other;
    }
    return other;
  }

  private @Nullable Object first(
      List<Expr> alternatives, @Nullable Object it, boolean becomesAmount) {
    for (var alternative : alternatives) {
      var value = evaluate(alternative, it);
      if (value != null && becomesAmount && derived.isDerived(alternative)) {
        throw new ReadingFailed("was derived from text, and can only be compared").at(alternative);
      } else if (becomesAmount
          && value instanceof String text
          && VersionText.beginsWithAddress(text)
          && derived.isFromVariable(alternative)) {
        throw new ReadingFailed("may be an address").at(alternative);
      } else if (value != null || dependsOnGoneObject(alternative)) {
        return value;
      }
    }
    return null;
  }

  /** Whether expressions are absent, or may be, because a captured object is gone. */
  boolean dependsOnGoneObject(List<Expr> expressions) {
    return dependsOnGoneObject(expressions, new HashSet<>());
  }

  /** Whether an expression depends on a capture that is gone, directly or through lets. */
  boolean dependsOnGoneObject(Expr expr) {
    return dependsOnGoneObject(List.of(expr));
  }

  /**
   * @param seen the names so far. A let may use another one twice, so without them the time would
   *     double with each let
   */
  private boolean dependsOnGoneObject(List<Expr> expressions, Set<String> seen) {
    for (var expression : expressions) {
      if (expression instanceof Expr.Name name) {
        var let = lets.get(name.name());
        if (seen.add(name.name())
            && (let == null ? captured.isGone(name.name()) : dependsOnGoneObject(let, seen))) {
          return true;
        }
      } else if (dependsOnGoneObject(expression.operands(), seen)) {
        return true;
      }
    }
    return false;
  }

  /** The alternatives of a {@code let}; null if the name is that of a capture. */
  @Nullable List<Expr> let(String name) {
    return lets.get(name);
  }

  /** Why a capture gives nothing. */
  String whyAbsent(String capture) {
    if (counts.has(capture)) {
      return "this version does not have what " + capture + " counts";
    } else if (captured.isFull(capture)) {
      return capture + " had more than " + WeakIdentitySet.MOST + " objects";
    }
    var gone = captured.findGoneObject(capture);
    return gone == null
        ? "nothing is captured as " + capture
        : capture + " was " + gone.describeLifetime();
  }

  /**
   * The server's own logger, to which an expression leads; null when there is none, or one that
   * logs nothing.
   */
  public @Nullable Object logger(Expr path) {
    var found = evaluate(path, null);
    return found == null || isPlaceholder(found) ? null : found;
  }

  /** Logs a text with a logger of the server. False if it has no method {@code info(String)}. */
  public boolean log(Object logger, String text) {
    return members.logInfo(logger, text);
  }

  /** Whether the name says that a logger logs nothing: {@code NullLog}, {@code NOPLogger}. */
  private static boolean isPlaceholder(Object logger) {
    var name = logger.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    return name.startsWith("null") || name.startsWith("nop") || name.startsWith("noop");
  }

  @Nullable Object evaluate(Expr expr, @Nullable Object it) {
    try {
      return Unwrapping.unwrap(evaluation.visit(expr, it), members);
    } catch (ReadingFailed failed) {
      throw failed.at(expr);
    }
  }

  /**
   * The value of a name in the profile: a capture, or a {@code let}, which is read once per report
   * unless it uses {@code it}.
   */
  @Nullable Object named(String name, @Nullable Object it) {
    var let = lets.get(name);
    if (counts.has(name)) {
      var counted = counts.of(name);
      return counted == null ? null : counted.total();
    } else if (let == null) {
      return captured.get(name);
    } else if (perElementLets.contains(name)) {
      return first(let, it);
    }
    var known = letValues.get(name);
    if (known == null) {
      known = Optional.ofNullable(first(let, null));
      letValues.put(name, known);
    }
    return known.orElse(null);
  }
}
