package dev.usagetelemetry.model;

import dev.usagetelemetry.model.Field.Source;
import dev.usagetelemetry.model.Field.Span;
import dev.usagetelemetry.model.Field.Vocabulary;
import dev.usagetelemetry.model.FieldType.Listing;
import dev.usagetelemetry.model.FieldType.Plain;
import java.util.List;
import java.util.Map;

/**
 * Declares the types that a profile can give a field. To add one, add its record here and its key
 * in {@code profile.FieldReader}: the compiler then names each place that has to read, gate, round,
 * write and describe it.
 */
public sealed interface FieldKind {

  /** Returns the key that declares this kind of field in a profile, such as {@code count}. */
  String key();

  /** Returns the type that a field of this kind has in a message. */
  FieldType sentAs(Span span);

  /**
   * Returns whether this kind of field could encode a text of the server, so that its value must
   * not be computed from one. False for a flag and a token, which have few possible values, and for
   * an id, which is sent as a pseudonym.
   */
  default boolean canRevealText() {
    return true;
  }

  <R> R accept(Visitor<R> visitor);

  /**
   * Has one method for each kind of field, so that the compiler finds a kind that is not handled.
   * Java 17 cannot check that for a chain of {@code instanceof}.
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

    List<ElementValue> readFromEach();
  }

  /**
   * The expressions that read one value, such as an id or a version, from each element of a
   * collection, and the profile key that declares them.
   */
  record ElementValue(String key, List<Expr> expressions) {}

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
   * An id of the server, sent as a pseudonym; if {@code zeroWhenAbsent}, all zeros while unknown.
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

  /** The number of elements for each token (a word from the profile's fixed list). */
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
    public List<ElementValue> readFromEach() {
      return List.of();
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
    public List<ElementValue> readFromEach() {
      return List.of();
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.versionTally(this);
    }
  }

  /**
   * A field that sends a version for each element of a collection, such as plug-ins, under the
   * token (fixed word) for the element's name.
   *
   * @param packages the package URLs for each token that is a {@link Library}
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
    public List<ElementValue> readFromEach() {
      return List.of(new ElementValue("token", name), new ElementValue("version", version));
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.versions(this);
    }
  }

  /** The members of a cluster: each member's id with its state. */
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
    public List<ElementValue> readFromEach() {
      return List.of(new ElementValue("id", id), new ElementValue("state", state.expressions()));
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
