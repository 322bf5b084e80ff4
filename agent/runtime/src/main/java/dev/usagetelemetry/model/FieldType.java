package dev.usagetelemetry.model;

import dev.usagetelemetry.model.Field.Kind;
import java.util.List;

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
    RANDOM_ID
  }

  /** One of some tokens. */
  record Token(List<String> tokens) implements FieldType {}

  /** A count for each of some tokens. */
  record Tally(List<String> tokens) implements FieldType {}

  /** The uses since the message before, for each of some tokens. */
  record UseTally(List<String> tokens) implements FieldType {}

  /** A version for each of some tokens. */
  record Versions(List<String> tokens) implements FieldType {}

  /** One of some tokens for each pseudonym. */
  record Members(List<String> tokens) implements FieldType {}

  /**
   * A type that only another release knows.
   *
   * @param code as that release has stored it
   */
  record Foreign(String code) implements FieldType {}

  /** The type of a profile's field. */
  static FieldType of(Field field) {
    var kind = field.kind();
    if (field.span() == Field.Span.PEAK) {
      return Plain.PEAK;
    } else if (field.span() == Field.Span.USES) {
      return kind instanceof Kind.Tally tally
          ? new UseTally(List.copyOf(tally.vocabulary().all()))
          : Plain.USES;
    } else if (kind instanceof Kind.VersionTally) {
      return Plain.VERSION_TALLY;
    } else if (kind instanceof Kind.Versions versions) {
      return new Versions(List.copyOf(versions.vocabulary().all()));
    } else if (kind instanceof Kind.Whole) {
      return Plain.WHOLE;
    } else if (kind instanceof Kind.Count) {
      return Plain.COUNT;
    } else if (kind instanceof Kind.Flag) {
      return Plain.FLAG;
    } else if (kind instanceof Kind.Version) {
      return Plain.VERSION;
    } else if (kind instanceof Kind.Id) {
      return Plain.PSEUDONYM;
    } else if (kind instanceof Kind.Token token) {
      return new Token(List.copyOf(token.vocabulary().all()));
    } else if (kind instanceof Kind.Tally tally) {
      return new Tally(List.copyOf(tally.vocabulary().all()));
    }
    return new Members(List.copyOf(((Kind.Members) kind).vocabulary().all()));
  }
}
