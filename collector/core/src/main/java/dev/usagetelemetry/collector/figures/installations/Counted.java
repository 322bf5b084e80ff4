package dev.usagetelemetry.collector.figures.installations;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Says whether the nodes in a product's figures are servers or server starts. */
public enum Counted {
  /** Most messages have an id that survives a restart, so each server counts once. */
  SERVERS,
  /** Most messages have no id that survives a restart, so a server may count several times. */
  STARTS;

  /** The warning that the page shows next to every sum over server starts. */
  public static final String SUM_OF_STARTS =
      "This may be too high: a server without a lasting id is summed once for each of its starts";

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
