package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.endpoint.ScriptedEndpoint;

/**
 * A fault of an endpoint, or of something on the way to it.
 *
 * @param name of the fault
 * @param begins causes it
 * @param ends removes it
 * @param reason that the agent gives, a regular expression; empty if the message arrives
 */
record NetFault(String name, Change begins, Change ends, String reason) {

  /** Changes the wire, or another part of a course. */
  interface Change {
    void applyTo(ScriptedEndpoint wire) throws Exception;
  }

  static final String FAILED = "Usage telemetry: this message could not be sent: ";

  /** All reasons that the agent can give, as documented. */
  static final String ANY_REASON =
      "status \\d+|status \\d+, redirects are not followed|no connection|timed out"
          + "|host name not found|certificate not trusted|TLS handshake failed"
          + "|the response was cut off|the response is not HTTP|connection broken \\(\\w+\\)"
          + "|the proxy answered with status \\d+|the proxy( setting|'s) .*|this JVM .*"
          + "|the name lookup of an earlier attempt is still running";

  /** A fault in the behavior of the wire. */
  static NetFault of(String name, ScriptedEndpoint.Behavior behavior) {
    return new NetFault(
        name, wire -> wire.behave(behavior), ScriptedEndpoint::behaveWell, ANY_REASON);
  }

  static NetFault of(String name, Change begins, Change ends) {
    return new NetFault(name, begins, ends, ANY_REASON);
  }

  /** Nobody listens. */
  static NetFault refusal(String name) {
    return of(name, ScriptedEndpoint::refuseConnections, ScriptedEndpoint::behaveWell)
        .saying("no connection");
  }

  NetFault saying(String expected) {
    return new NetFault(name, begins, ends, expected);
  }

  /** This is odd but not a failure: an accepted message counts as sent. */
  NetFault countsAsSent() {
    return saying("");
  }
}
