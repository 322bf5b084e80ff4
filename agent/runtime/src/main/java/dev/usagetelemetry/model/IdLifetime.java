package dev.usagetelemetry.model;

import java.util.Optional;

/**
 * How long the ids in the messages of one process last. {@link Ids} is only the limit that the
 * settings and the profile set; whether ids outlast the process depends on the cluster's key.
 */
public enum IdLifetime {
  /** The profile names no key, or the settings forbid one. */
  PROCESS(Ids.PROCESS, ""),
  /** The key is a name. Whoever guesses the name can test guesses of every id. */
  SHORT_KEY(Ids.PROCESS, "has fewer than 16 bytes"),
  /** The key looks random, but is a hash of a name, and so as easy to guess as that name. */
  KEY_FROM_A_NAME(Ids.PROCESS, "is a UUID that was made from a name"),
  /** Many clusters have copied the key, so everybody knows it. */
  PUBLIC_KEY(Ids.PROCESS, "is a well-known one"),
  /** The key has no value now. It may get one, as when a cluster forms. */
  KEY_ABSENT(Ids.PERIOD, ""),
  /** The key is used. */
  PERIOD(Ids.PERIOD, "");

  private final Ids longest;
  private final String flaw;

  IdLifetime(Ids longest, String flaw) {
    this.longest = longest;
    this.flaw = flaw;
  }

  /** For a server whose key, if these ids need one, is used; empty for no ids. */
  public static Optional<IdLifetime> of(Ids ids) {
    return ids == Ids.NONE ? Optional.empty() : Optional.of(ids == Ids.PERIOD ? PERIOD : PROCESS);
  }

  /** The longest that the ids may last. */
  public Ids longest() {
    return longest;
  }

  /** Whether the server has a key that the agent does not use. */
  public boolean refusesKey() {
    return !flaw.isEmpty();
  }

  /** Why the key is refused and what follows, for people; it never shows the key. */
  public String refusal() {
    return flaw
        + ", so it is not used: ids change at each start, and the nodes of a cluster share none";
  }
}
