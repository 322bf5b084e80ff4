package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Field.Vocabulary;
import java.util.List;
import java.util.Map;

/**
 * What was read from a server for one field of a profile. Its texts are still the server's own, and
 * must not leave: {@code report.Gate} turns them into values that may.
 */
public sealed interface Reading {

  /** A whole number with any meaning. */
  record Whole(long value) implements Reading {}

  /** A quantity, never negative. */
  record Count(long value) implements Reading {}

  /** True or false. */
  record Flag(boolean value) implements Reading {}

  /** A text that should begin with a version. */
  record Version(String text) implements Reading {}

  /** An id of the server. */
  record Id(String text) implements Reading {}

  /** The id of nobody, such as the leader during an election. */
  record NoId() implements Reading {}

  /** A text for which the vocabulary may have a token. */
  record Token(String text, Vocabulary vocabulary) implements Reading {}

  /** How often each such text occurs. */
  record Tally(Counted texts, Vocabulary vocabulary) implements Reading {}

  /** How often each text occurs that should begin with a version. */
  record VersionTally(Map<String, Long> texts) implements Reading {}

  /** The versions of things, with the vocabulary of their names. */
  record Versions(List<Named> versions, Vocabulary vocabulary) implements Reading {}

  /** One of these things. */
  record Named(String name, String version) {}

  /** The members of a cluster, with the vocabulary of their states. */
  record Members(List<Member> members, Vocabulary vocabulary) implements Reading {}

  /** One of these members. */
  record Member(String id, String state) {}
}
