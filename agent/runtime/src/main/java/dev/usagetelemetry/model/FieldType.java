package dev.usagetelemetry.model;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * The values that a field of a message can have. The schema, the name of a set of fields and the
 * words in the documents are each made from it, and none of them from another.
 */
public sealed interface FieldType {

  /** The types that list no tokens. */
  enum Plain implements FieldType {
    WHOLE,
    COUNT,
    /** How often something happened since the message before. */
    USES,
    /** The highest level since the message before. */
    PEAK,
    /** A count for each version. */
    VERSION_TALLY,
    FLAG,
    VERSION,
    PSEUDONYM,
    TIME_SPAN,
    /** A token for a processor's architecture; the list grows with the architectures. */
    ARCHITECTURE,
    /** The version of each component, by the id of its profile. */
    COMPONENTS,
    RANDOM_ID;

    @Override
    public <R> R match(
        Function<Plain, R> plain, Function<Listed, R> listed, Function<Foreign, R> foreign) {
      return plain.apply(this);
    }
  }

  /** The types that list their tokens. */
  enum Listing {
    /** One of the tokens. */
    TOKEN,
    /** A count for each token. */
    TALLY,
    /** The uses since the message before, for each token. */
    USE_TALLY,
    /** A version for each token. */
    VERSIONS,
    /** One of the tokens for each pseudonym. */
    MEMBERS;

    /** Whether a token that is missing in a value says that the server has no such thing. */
    public boolean hasTokensAsKeys() {
      return switch (this) {
        case TALLY, USE_TALLY, VERSIONS -> true;
        case TOKEN, MEMBERS -> false;
      };
    }

    /** This type with these tokens, in their order. */
    public Listed of(Collection<String> tokens) {
      return new Listed(this, List.copyOf(tokens));
    }
  }

  /** A type with its tokens. */
  record Listed(Listing listing, List<String> tokens) implements FieldType {
    @Override
    public <R> R match(
        Function<Plain, R> plain, Function<Listed, R> listed, Function<Foreign, R> foreign) {
      return listed.apply(this);
    }
  }

  /**
   * A type that only another release knows.
   *
   * @param code as that release has stored it
   */
  record Foreign(String code) implements FieldType {
    @Override
    public <R> R match(
        Function<Plain, R> plain, Function<Listed, R> listed, Function<Foreign, R> foreign) {
      return foreign.apply(this);
    }
  }

  /** Applies the function for this type. With a {@code switch} in each, no type can be missed. */
  <R> R match(Function<Plain, R> plain, Function<Listed, R> listed, Function<Foreign, R> foreign);

  /** The type of a profile's field. */
  static FieldType of(Field field) {
    return field.kind().sentAs(field.span());
  }
}
