package dev.usagetelemetry.model;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One value of the message, as a profile declares it: its type and where it is read.
 *
 * @param kind decides which values can be sent at all
 * @param source where the value is read
 * @param about one line that tells people what the field means
 * @param span which time a number describes
 * @param unit the unit of a number, for the documents
 * @param deprecations the deprecation marks of the whole field or of single tokens; usually none
 */
public record Field(
    FieldKind kind,
    Source source,
    String about,
    Span span,
    Unit unit,
    List<Deprecation> deprecations)
    implements Profile.Entry {

  public Field(FieldKind kind, Source source, String about) {
    this(kind, source, about, Span.NOW, Unit.NONE, List.of());
  }

  public enum Span {
    /** The number describes the moment at which the message is made. */
    NOW,
    /** How often something happened since the previous message. */
    USES,
    /** The highest value of a gauge since the previous message. */
    PEAK
  }

  public enum Unit {
    NONE,
    BYTES,
    SECONDS,
    MILLISECONDS
  }

  /**
   * Returns the names, such as of captured objects or counters, from those of this field's
   * expressions that consist of nothing but a name.
   */
  public List<String> captureNames() {
    return source.expressions().stream()
        .filter(Expr.Name.class::isInstance)
        .map(name -> ((Expr.Name) name).name())
        .toList();
  }

  /**
   * How a field's raw value is read from the server: by alternative expressions, or by conditions.
   */
  public sealed interface Source {

    /**
     * Returns the expressions that are evaluated: the alternatives, or the conditions of the cases.
     */
    List<Expr> expressions();
  }

  /** A source whose value is that of the first expression that has a value. */
  public record Alternatives(List<Expr> expressions) implements Source {}

  /**
   * A source whose value is the token of the first condition that holds. This is a list, not a map:
   * expressions are nested records, and hashing the first of them cost Tomcat some sixty classes
   * (FootprintIT).
   */
  public record Cases(List<Case> cases) implements Source {

    @Override
    public List<Expr> expressions() {
      return cases.stream().map(Case::condition).toList();
    }
  }

  /** A condition, and the token (a fixed word) that is sent if it is the first to hold. */
  public record Case(Expr condition, String token) {}

  /**
   * The fixed list of words (tokens) that a field can send in place of the server's own texts.
   *
   * @param tokens the token for each text that a value can have
   * @param otherwise the token for a text that is not listed; null to leave the value out
   */
  public record Vocabulary(Map<String, String> tokens, @Nullable String otherwise) {

    /** Returns every token that this vocabulary can produce, including the fallback. */
    public Set<String> all() {
      var all = new java.util.TreeSet<>(tokens.values());
      if (otherwise != null) {
        all.add(otherwise);
      }
      return all;
    }
  }

  /**
   * The states of a node or member that all profiles share. EventStoreDB's names come first, then
   * those of other products.
   */
  public static final List<String> STATES =
      List.of(
          "Initializing",
          "DiscoverLeader",
          "Unknown",
          "PreReplica",
          "CatchingUp",
          "Clone",
          "Follower",
          "PreLeader",
          "Leader",
          "Manager",
          "ShuttingDown",
          "Shutdown",
          "ReadOnlyLeaderless",
          "PreReadOnlyReplica",
          "ReadOnlyReplica",
          "ResigningLeader",
          "Candidate",
          "Single",
          "Alive",
          "Dead",
          "Suspected",
          "Leaving",
          "Joining",
          "Client");
}
