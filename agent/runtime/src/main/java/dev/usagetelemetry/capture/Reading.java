package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Field.Vocabulary;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What was read from a server for one field of a profile. Its texts are still the server's own, and
 * must not leave: {@code report.Gate} turns them into values that may.
 */
public sealed interface Reading {

  /** Calls the visitor's method for this reading. */
  <R> R accept(Visitor<R> visitor);

  /** Handles every reading. */
  interface Visitor<R> {
    R whole(Whole reading);

    R count(Count reading);

    R flag(Flag reading);

    R version(Version reading);

    R id(Id reading);

    R noId(NoId reading);

    R token(Token reading);

    R tally(Tally reading);

    R versionTally(VersionTally reading);

    R versions(Versions reading);

    R members(Members reading);
  }

  /** A whole number with any meaning. */
  record Whole(long value) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.whole(this);
    }
  }

  /** A quantity, never negative. */
  record Count(long value) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.count(this);
    }
  }

  /** True or false. */
  record Flag(boolean value) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.flag(this);
    }
  }

  /** A text that should begin with a version. */
  record Version(String text) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.version(this);
    }
  }

  /** An id of the server. */
  record Id(String text) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.id(this);
    }
  }

  /** The id of nobody, such as the leader during an election. */
  record NoId() implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.noId(this);
    }
  }

  /** A text for which the vocabulary may have a token. */
  record Token(String text, Vocabulary vocabulary) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.token(this);
    }
  }

  /** How often each such text occurs. */
  record Tally(Counted texts, Vocabulary vocabulary) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.tally(this);
    }
  }

  /** How often each text occurs that should begin with a version. */
  record VersionTally(Map<String, Long> texts) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.versionTally(this);
    }
  }

  /**
   * The versions of things, with the vocabulary of their names.
   *
   * @param libraries the tokens for which the profile names packages
   */
  record Versions(List<Named> versions, Vocabulary vocabulary, Set<String> libraries)
      implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.versions(this);
    }
  }

  /** One of these things. Its version is empty if it has none. */
  record Named(String name, String version) {}

  /** The members of a cluster, with the vocabulary of their states. */
  record Members(List<Member> members, Vocabulary vocabulary) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.members(this);
    }
  }

  /** One of these members. */
  record Member(String id, String state) {}
}
