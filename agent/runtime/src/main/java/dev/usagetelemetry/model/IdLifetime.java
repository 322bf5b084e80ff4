package dev.usagetelemetry.model;

/**
 * Whether a cluster's pseudonym key is usable, which decides how long the ids in its messages last.
 */
public enum IdLifetime {
  /**
   * The key is so short that it is probably a name. Whoever guesses the name can test guesses of
   * every id.
   */
  SHORT_KEY("has fewer than 16 bytes"),
  /** The key looks random, but is a hash of a name, and so as easy to guess as that name. */
  KEY_FROM_A_NAME("is a UUID that was made from a name"),
  /** Many clusters have copied the pseudonym key, so everybody knows it. */
  PUBLIC_KEY("is a well-known one"),
  /** The pseudonym key has no value now. It may get one later, as when a cluster forms. */
  KEY_ABSENT(""),
  /** The key is usable, so the ids last for a period of up to 90 days. */
  PERIOD("");

  private final String flaw;

  IdLifetime(String flaw) {
    this.flaw = flaw;
  }

  /** Returns whether the server has a pseudonym key that the agent refuses as too easy to guess. */
  public boolean refusesKey() {
    return !flaw.isEmpty();
  }

  /**
   * Returns, for the log, why the key is refused and what follows from that. It never shows the
   * key.
   */
  public String refusal() {
    return flaw
        + ", so it is not used: ids change at each start, and the nodes of a cluster share none";
  }
}
