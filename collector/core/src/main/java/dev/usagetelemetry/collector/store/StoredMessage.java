package dev.usagetelemetry.collector.store;

import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A validated message, as it is stored until its day is converted to Parquet.
 *
 * @param product the id of the product
 * @param node the node's pseudonym, or a made-up UUID if it sent none
 * @param body the known fields as compact JSON
 */
public record StoredMessage(String product, UUID node, String body) {

  /**
   * A regular expression for the arrival time in a body, which is the only part that differs when a
   * sender retries a message.
   */
  static final String ARRIVAL = ",\"" + ServiceColumns.ARRIVED + "\":[0-9]+";

  private static final Pattern IS_ARRIVAL = Pattern.compile(ARRIVAL);

  /** Returns the body without its arrival time, so that retries of a message have equal content. */
  public String content() {
    return IS_ARRIVAL.matcher(body).replaceFirst("");
  }
}
