package dev.usagetelemetry.model;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * The type of a field in a message. The JSON schema, the hash that names a set of fields, and the
 * documents are all derived from it.
 */
public sealed interface FieldType {

  /** The field types for which a profile lists no allowed words. */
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
    /** The name of a processor architecture, such as {@code X64}. The list of names may grow. */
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

  /** The field types for which a profile lists the allowed words. */
  enum Listing {
    /** The value is one word from the profile's fixed list. */
    TOKEN,
    /** The value has a count for each word from the profile's fixed list. */
    TALLY,
    /**
     * The value says for each word from the profile's fixed list how often it was used since the
     * previous message.
     */
    USE_TALLY,
    /** The value has a version for each word from the profile's fixed list. */
    VERSIONS,
    /**
     * The value maps the pseudonym of each member of a cluster to its state, a word from the
     * profile's fixed list.
     */
    MEMBERS;

    /**
     * Returns whether the value is a JSON object whose keys are words from the profile's fixed
     * list.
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

  /** Applies the one function that matches this type, as an exhaustive switch would. */
  <R> R match(Function<Plain, R> plain, Function<Listed, R> listed, Function<Foreign, R> foreign);

  static FieldType of(Field field) {
    return field.kind().sentAs(field.span());
  }
}
