package dev.usagetelemetry.model;

/** What the value of a cluster's key means for the ids in its messages. */
public enum IdLifetime {
  /** The key is a name. Whoever guesses the name can test guesses of every id. */
  SHORT_KEY("has fewer than 16 bytes"),
  /** The key looks random, but is a hash of a name, and so as easy to guess as that name. */
  KEY_FROM_A_NAME("is a UUID that was made from a name"),
  /** Many clusters have copied the key, so everybody knows it. */
  PUBLIC_KEY("is a well-known one"),
  /** The key has no value now. It may get one, as when a cluster forms. */
  KEY_ABSENT(""),
  /** The key is used. */
  PERIOD("");

  private final String flaw;

  IdLifetime(String flaw) {
    this.flaw = flaw;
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
