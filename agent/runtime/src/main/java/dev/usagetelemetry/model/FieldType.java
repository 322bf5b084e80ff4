package dev.usagetelemetry.model;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * The values that a field of a message can have. The JSON schema, the name of a set of fields and
 * the descriptions in the documents are each derived from this type, and not from each other.
 */
public sealed interface FieldType {

  /**
   * The field types for which a profile lists no tokens (the fixed words that a field may send).
   */
  enum Plain implements FieldType {
    WHOLE,
    COUNT,
    /** How often something happened since the previous message. */
    USES,
    /** The highest value of a gauge since the previous message. */
    PEAK,
    VERSION_TALLY,
    FLAG,
    VERSION,
    PSEUDONYM,
    TIME_SPAN,
    /** A token for a processor's architecture; the list grows with the architectures. */
    ARCHITECTURE,
    /** The version of each library inside the server that has its own profile, by profile id. */
    COMPONENTS,
    RANDOM_ID;

    @Override
    public <R> R match(
        Function<Plain, R> plain, Function<Listed, R> listed, Function<Foreign, R> foreign) {
      return plain.apply(this);
    }
  }

  /** The field types that have a fixed list of tokens (the words that they may send). */
  enum Listing {
    /** The value is one word from the profile's fixed list. */
    TOKEN,
    /** The value has a count for each token (a word from the profile's fixed list). */
    TALLY,
    /**
     * The value says for each token (a word from the profile's fixed list) how often it was used
     * since the previous message.
     */
    USE_TALLY,
    /** The value has a version for each token (a word from the profile's fixed list). */
    VERSIONS,
    /**
     * The value maps the pseudonym of each member of a cluster to its state, a word from the
     * profile's fixed list.
     */
    MEMBERS;

    /**
     * Returns whether the value is a JSON object whose keys are the profile's listed words, so that
     * a missing key means that the server has no such thing.
     */
    public boolean hasTokensAsKeys() {
      return switch (this) {
        case TALLY, USE_TALLY, VERSIONS -> true;
        case TOKEN, MEMBERS -> false;
      };
    }

    public Listed of(Collection<String> tokens) {
      return new Listed(this, List.copyOf(tokens));
    }
  }

  /** A field type together with the fixed list of words that such a field may send. */
  record Listed(Listing listing, List<String> tokens) implements FieldType {
    @Override
    public <R> R match(
        Function<Plain, R> plain, Function<Listed, R> listed, Function<Foreign, R> foreign) {
      return listed.apply(this);
    }
  }

  /**
   * A field type that only another release of the agent knows.
   *
   * @param code the type as that release has stored it
   */
  record Foreign(String code) implements FieldType {
    @Override
    public <R> R match(
        Function<Plain, R> plain, Function<Listed, R> listed, Function<Foreign, R> foreign) {
      return foreign.apply(this);
    }
  }

  /**
   * Applies the function that matches this type. If each function uses an exhaustive {@code
   * switch}, no type can be missed.
   */
  <R> R match(Function<Plain, R> plain, Function<Listed, R> listed, Function<Foreign, R> foreign);

  static FieldType of(Field field) {
    return field.kind().sentAs(field.span());
  }
}
