package dev.usagetelemetry.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One value of the message, as a profile declares it: its type and where it is read.
 *
 * @param about one line that tells people what the field means
 * @param span whether a number is a current state, a count of uses or a peak
 * @param unit the unit of a number, for the documents
 * @param deprecations the marks on the whole field or on single values; usually none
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
   * Returns the names among this field's expressions: {@code jobs} counts, and {@code jobs.size()}
   * does not. A name stands for a captured object, a counter or a named expression.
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

  /**
   * A source whose value is that of the first expression that has a value.
   *
   * @param own the profile's expressions
   * @param ifMissing a version from outside the profile, for a server that states none; usually
   *     null
   */
  public record Alternatives(List<Expr> own, Expr.@Nullable Literal ifMissing) implements Source {

    public Alternatives(List<Expr> own) {
      this(own, null);
    }

    @Override
    public List<Expr> expressions() {
      if (ifMissing == null) {
        return own;
      }
      var all = new ArrayList<>(own);
      all.add(ifMissing);
      return all;
    }
  }

  /**
   * A source whose value is the word of the first condition that holds. It is a list and not a map,
   * since hashing an expression made Tomcat load some sixty classes (FootprintIT).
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

    public Set<String> all() {
      var all = new java.util.TreeSet<>(tokens.values());
      if (otherwise != null) {
        all.add(otherwise);
      }
      return all;
    }
  }

  /**
   * The only words that any profile may use for the state of a cluster's node. EventStoreDB's names
   * come first.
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
