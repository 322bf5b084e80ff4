package dev.usagetelemetry.model;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One value of the message: what it is and where it is read.
 *
 * @param kind decides which values can be sent at all
 * @param source where the value is read
 * @param about one line that tells people what it means
 * @param span which time a number describes
 * @param unit of a number, for people
 * @param deprecations of the whole field, or of some tokens; mostly none
 */
public record Field(
    FieldKind kind,
    Source source,
    String about,
    Span span,
    Unit unit,
    List<Deprecation> deprecations)
    implements Profile.Entry {

  /** A state without a unit. */
  public Field(FieldKind kind, Source source, String about) {
    this(kind, source, about, Span.NOW, Unit.NONE, List.of());
  }

  /** Which time a number describes. */
  public enum Span {
    /** The moment of the message. */
    NOW,
    /** How often something happened since the message before. */
    USES,
    /** The highest level since the message before. */
    PEAK
  }

  /** What a number measures. */
  public enum Unit {
    NONE,
    BYTES,
    SECONDS,
    MILLISECONDS
  }

  /** The names among its expressions that stand alone. */
  public List<String> captureNames() {
    return source.expressions().stream()
        .filter(Expr.Name.class::isInstance)
        .map(name -> ((Expr.Name) name).name())
        .toList();
  }

  /** How the raw value is read. */
  public sealed interface Source {

    /** The alternatives, or the conditions. */
    List<Expr> expressions();
  }

  /** The first of several expressions that gives a value. */
  public record Alternatives(List<Expr> expressions) implements Source {}

  /**
   * The token of the first condition that holds. This is a list, not a map: expressions are nested
   * records, and hashing the first one cost Tomcat some sixty classes (FootprintIT).
   */
  public record Cases(List<Case> cases) implements Source {

    @Override
    public List<Expr> expressions() {
      return cases.stream().map(Case::condition).toList();
    }
  }

  /** A condition and its token. */
  public record Case(Expr condition, String token) {}

  /**
   * The tokens that a field can send.
   *
   * @param tokens the token for each text that a value can have
   * @param otherwise token of a value that is not listed, null to leave the value out
   */
  public record Vocabulary(Map<String, String> tokens, @Nullable String otherwise) {

    /** Every token that this vocabulary can give. */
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
