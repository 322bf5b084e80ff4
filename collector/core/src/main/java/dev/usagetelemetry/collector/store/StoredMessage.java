package dev.usagetelemetry.collector.store;

import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The part of a message that is kept until its day is over.
 *
 * @param product the id of the product
 * @param node the name under which a day merges messages: the node's pseudonym, if it has one
 * @param body the known fields as compact JSON
 */
public record StoredMessage(String product, UUID node, String body) {

  /** A pattern for the only part of a body in which two attempts at one message differ. */
  static final String ARRIVAL = ",\"" + ServiceColumns.ARRIVED + "\":[0-9]+";

  private static final Pattern IS_ARRIVAL = Pattern.compile(ARRIVAL);

  /** The body without its time of arrival, which is the same in each attempt. */
  public String content() {
    return IS_ARRIVAL.matcher(body).replaceFirst("");
  }
}
