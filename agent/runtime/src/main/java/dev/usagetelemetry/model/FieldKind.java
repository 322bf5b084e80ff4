package dev.usagetelemetry.model;

import dev.usagetelemetry.model.Field.Source;
import dev.usagetelemetry.model.Field.Span;
import dev.usagetelemetry.model.Field.Vocabulary;
import dev.usagetelemetry.model.FieldType.Listing;
import dev.usagetelemetry.model.FieldType.Plain;
import java.util.List;
import java.util.Map;

/**
 * The types that a profile can give a field. To add one, add its record here and its key in {@code
 * profile.FieldReader}; the compiler then finds each place that must handle it.
 */
public sealed interface FieldKind {

  /** Returns the key that declares this kind of field in a profile, such as {@code count}. */
  String key();

  /** Returns the type that a field of this kind has in a message. */
  FieldType sentAs(Span span);

  /**
   * Returns whether a value of this kind could encode a text of the server, such as a host name,
   * and so must not be computed from one. False for a flag, a single listed word and a
   * pseudonymized id.
   */
  default boolean canRevealText() {
    return true;
  }

  <R> R accept(Visitor<R> visitor);

  /**
   * Has one method for each kind of field, so that the compiler finds an unhandled kind, which Java
   * 17 cannot do for {@code instanceof}.
   */
  interface Visitor<R> {
    R whole(Whole kind);

    R count(Count kind);

    R flag(Flag kind);

    R version(Version kind);

    R id(Id kind);

    R token(Token kind);

    R tally(Tally kind);

    R versionTally(VersionTally kind);

    R versions(Versions kind);

    R members(Members kind);
  }

  /** A kind of field that is read from a collection of elements, and is sent as a JSON object. */
  sealed interface OfElements extends FieldKind {

    /** Returns the expressions for each value that is read from every element, such as its id. */
    default List<List<Expr>> readFromEach() {
      return List.of();
    }
  }

  /** A field with a whole number of any meaning, such as an epoch or a configured size. */
  record Whole() implements FieldKind {
    @Override
    public String key() {
      return "number";
    }

    @Override
    public FieldType sentAs(Span span) {
      return number(span, Plain.WHOLE);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.whole(this);
    }
  }

  /** A field with a quantity: a number that the server has, or the size of a collection. */
  record Count() implements FieldKind {
    @Override
    public String key() {
      return "count";
    }

    @Override
    public FieldType sentAs(Span span) {
      return number(span, Plain.COUNT);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.count(this);
    }
  }

  record Flag() implements FieldKind {
    @Override
    public String key() {
      return "flag";
    }

    @Override
    public FieldType sentAs(Span span) {
      return Plain.FLAG;
    }

    @Override
    public boolean canRevealText() {
      return false;
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.flag(this);
    }
  }

  /**
   * A field that sends the version with which a text of the server begins.
   *
   * @param packages the package URLs that have this version; empty unless the field is the version
   *     of a {@link Library}
   */
  record Version(List<String> packages) implements FieldKind {
    @Override
    public String key() {
      return "version";
    }

    @Override
    public FieldType sentAs(Span span) {
      return Plain.VERSION;
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.version(this);
    }
  }

  /**
   * A field that sends an id as a pseudonym.
   *
   * @param zeroWhenAbsent whether an unknown id is sent as all zeros instead of being left out
   */
  record Id(boolean zeroWhenAbsent) implements FieldKind {
    @Override
    public String key() {
      return "id";
    }

    @Override
    public FieldType sentAs(Span span) {
      return Plain.PSEUDONYM;
    }

    @Override
    public boolean canRevealText() {
      return false;
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.id(this);
    }
  }

  /** A field that sends one word from a fixed list in the profile. */
  record Token(Vocabulary vocabulary) implements FieldKind {
    @Override
    public String key() {
      return "token";
    }

    @Override
    public FieldType sentAs(Span span) {
      return Listing.TOKEN.of(vocabulary.all());
    }

    @Override
    public boolean canRevealText() {
      return false;
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.token(this);
    }
  }

  /**
   * A field that sends a count for each token (a word from the profile's fixed list): of a
   * collection's elements, or of counted calls.
   */
  record Tally(Vocabulary vocabulary) implements OfElements {
    @Override
    public String key() {
      return "tally";
    }

    @Override
    public FieldType sentAs(Span span) {
      return (span == Span.USES ? Listing.USE_TALLY : Listing.TALLY).of(vocabulary.all());
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.tally(this);
    }
  }

  /** A field that counts the elements of a collection by their version. */
  record VersionTally() implements OfElements {
    @Override
    public String key() {
      return "tally";
    }

    @Override
    public FieldType sentAs(Span span) {
      return Plain.VERSION_TALLY;
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.versionTally(this);
    }
  }

  /**
   * A field that sends a version for each element of a collection, such as plug-ins, under a listed
   * word for the element's name.
   *
   * @param packages the package URLs for each word that is a {@link Library}
   */
  record Versions(
      List<Expr> name,
      List<Expr> version,
      Vocabulary vocabulary,
      Map<String, List<String>> packages)
      implements OfElements {
    @Override
    public String key() {
      return "versions";
    }

    @Override
    public FieldType sentAs(Span span) {
      return Listing.VERSIONS.of(vocabulary.all());
    }

    @Override
    public List<List<Expr>> readFromEach() {
      return List.of(name, version);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.versions(this);
    }
  }

  /**
   * A field that sends the state of each member of a cluster, under the pseudonym of the member's
   * id.
   */
  record Members(List<Expr> id, Source state, Vocabulary vocabulary) implements OfElements {
    @Override
    public String key() {
      return "members";
    }

    @Override
    public FieldType sentAs(Span span) {
      return Listing.MEMBERS.of(vocabulary.all());
    }

    @Override
    public List<List<Expr>> readFromEach() {
      return List.of(id, state.expressions());
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.members(this);
    }
  }

  private static FieldType number(Span span, Plain now) {
    return switch (span) {
      case NOW -> now;
      case USES -> Plain.USES;
      case PEAK -> Plain.PEAK;
    };
  }
}
