package dev.usagetelemetry.collector.figures.installations;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Says whether the nodes in a product's figures are servers or server starts. */
public enum Counted {
  /** Most installations have ids that survive a restart, so their servers count once. */
  SERVERS,
  /** Most installations have no id that survives a restart, so a server may count several times. */
  STARTS;

  /** The page's warning for a sum that may count a restarted server several times. */
  public static final String SUM_OF_STARTS =
      "This may be too high: a server without a lasting id is summed once for each of its starts";

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
