package dev.usagetelemetry.collector.intake;

import java.util.Optional;

/**
 * One item of a request, which may hold a message. Each item is parsed separately, so that an
 * invalid item does not fail the others.
 */
interface Envelope {

  /**
   * Extracts the message.
   *
   * @return empty for a foreign item that a relay has mixed in, such as a line of a server's log
   * @throws RefusedRequest if the item is from an agent but unreadable
   */
  Optional<Delivery> open() throws RefusedRequest;
}
