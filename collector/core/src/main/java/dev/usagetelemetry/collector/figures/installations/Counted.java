package dev.usagetelemetry.collector.figures.installations;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** What the nodes of a product's figures are. */
public enum Counted {
  /** Most messages have an id that outlives a restart. */
  SERVERS,
  /** Messages cannot tell a server from a start, so one that restarts may count several times. */
  STARTS;

  /** Stands beside every sum over starts. */
  public static final String SUM_OF_STARTS =
      "This may be too high: a server without a lasting id is summed once for each of its starts";

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
