package dev.usagetelemetry.collector.intake;

import java.util.Optional;

/** One item of a request. It is opened alone, so that a bad one does not spoil the others. */
interface Envelope {

  /**
   * Takes the message out.
   *
   * @return empty for what a relay has mixed in, such as a line of a server's log
   * @throws RefusedRequest if it is from an agent, but unreadable
   */
  Optional<Delivery> open() throws RefusedRequest;
}
