package dev.usagetelemetry.expression;

import dev.usagetelemetry.count.Counted;
import dev.usagetelemetry.model.Field.Vocabulary;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The raw value that was read from a server for one field of a report. It must not be sent as it
 * is: {@code report.Gate} turns it into a value that may be.
 */
public sealed interface Reading {

  <R> R accept(Visitor<R> visitor);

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

  record Whole(long value) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.whole(this);
    }
  }

  record Count(long value) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.count(this);
    }
  }

  record Flag(boolean value) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.flag(this);
    }
  }

  /** The server's raw text for a version field, from whose beginning the version is taken later. */
  record Version(String text) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.version(this);
    }
  }

  /** A raw id from the server, which is sent only as a pseudonym. */
  record Id(String text) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.id(this);
    }
  }

  /**
   * An id that is currently unknown, such as the leader's during an election. It is sent as all
   * zeros.
   */
  record NoId() implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.noId(this);
    }
  }

  /** A text of the server that is to be mapped to a token, a word from the profile's fixed list. */
  record Token(String text, Vocabulary vocabulary) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.token(this);
    }
  }

  /**
   * How often each raw text of the server occurs, with the vocabulary that maps these texts to the
   * fixed words that may be sent.
   */
  record Tally(Counted texts, Vocabulary vocabulary) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.tally(this);
    }
  }

  /** How often each raw version text occurs among a collection's elements. */
  record VersionTally(Map<String, Long> texts) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.versionTally(this);
    }
  }

  /**
   * The versions of named items such as plug-ins, with the vocabulary that maps their names to
   * tokens (the words that may be sent).
   *
   * @param libraries the tokens of those items that security advisories can apply to, since the
   *     profile names their packages
   */
  record Versions(List<Named> versions, Vocabulary vocabulary, Set<String> libraries)
      implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.versions(this);
    }
  }

  /**
   * The name and version of one item, such as a plug-in. The version is empty if the item has none.
   */
  record Named(String name, String version) {}

  /**
   * The members of a cluster, with the vocabulary that maps their raw states to the fixed words
   * that may be sent.
   */
  record Members(List<Member> members, Vocabulary vocabulary) implements Reading {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.members(this);
    }
  }

  record Member(String id, String state) {}
}
