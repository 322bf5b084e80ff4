package dev.usagetelemetry.it.fault;

import static dev.usagetelemetry.it.endpoint.Http.after;
import static dev.usagetelemetry.it.endpoint.Http.answers;
import static dev.usagetelemetry.it.endpoint.Http.answersSlowly;
import static dev.usagetelemetry.it.endpoint.Http.repeats;
import static dev.usagetelemetry.it.endpoint.Http.status;

import dev.usagetelemetry.it.endpoint.Http;
import dev.usagetelemetry.it.endpoint.ScriptedEndpoint;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Endpoints without TLS that misbehave in every way that a connection allows. */
class PlainFaultsIT extends Family {

  private static final String OK = "HTTP/1.1 200 OK\r\n";

  PlainFaultsIT() {
    super("ENDPOINTS");
  }

  @Override
  List<FaultSequence> courses() {
    var courses = new ArrayList<FaultSequence>(quick());
    for (var slow : SLOW) {
      courses.add(NetCourse.plain(List.of(slow)));
    }
    courses.add(NetCourse.plainOnIpv6(IPV6));
    return courses;
  }

  /** Faults that need no waiting. */
  static List<FaultSequence> quick() {
    return List.of(
        NetCourse.plain(BROKEN),
        NetCourse.plain(OddAnswers.ALL),
        NetCourse.plain(OddAnswers.statuses()));
  }

  private static final List<NetFault> BROKEN =
      List.of(
          NetFault.refusal("the endpoint refuses"),
          NetFault.of("it closes at once", connection -> {}),
          NetFault.of("it resets at once", Http::reset),
          NetFault.of("it resets after the headers", after(Http::readHead, Http::reset)),
          NetFault.of("it resets after the body", after(Http::readMessage, Http::reset)),
          NetFault.of("it closes after the headers", Http::readHead),
          NetFault.of("it closes after the body", Http::readMessage)
              .saying("the response was cut off"),
          NetFault.of(
              "it resets in the middle of its answer", after(answers("HTTP/1.1 20"), Http::reset)),
          NetFault.of("it closes in the middle of its status", answers("HTTP/1.1 20")),
          NetFault.of("it closes in the middle of a header", answers(OK + "Serv")),
          NetFault.of(
              "it closes its half at once", Http.after(Socket::shutdownOutput, Http::readMessage)),
          NetFault.of("it reads nothing and closes its input", Socket::shutdownInput),
          NetFault.of(
              "it answers before the request",
              connection -> Http.say(connection, "HTTP/1.1 503 Busy\r\n\r\n")));

  private static final List<NetFault> IPV6 =
      List.of(
          NetFault.refusal("an IPv6-only endpoint refuses"),
          NetFault.of("an IPv6-only endpoint resets at once", Http::reset),
          NetFault.of("an IPv6-only endpoint answers 503", status("503 Busy"))
              .saying("status 503"));

  private static final List<NetFault> SLOW =
      List.of(
          NetFault.of("it hangs at once", Http::hang).saying("timed out"),
          NetFault.of("it hangs after the headers", after(Http::readHead, Http::hang))
              .saying("timed out"),
          NetFault.of("it reads one byte at a time", Http::readSlowly).saying("timed out"),
          NetFault.of(
                  "its queue is full", ScriptedEndpoint::fillQueue, ScriptedEndpoint::behaveWell)
              .saying("timed out"),
          NetFault.of("it hangs after the body", after(Http::readMessage, Http::hang))
              .saying("timed out"),
          NetFault.of(
                  "it hangs in the middle of its status", after(answers("HTTP/1.1 2"), Http::hang))
              .saying("timed out"),
          NetFault.of(
                  "it answers one byte at a time", answersSlowly(OK + "X-Slow: " + "a".repeat(60)))
              .saying("timed out"),
          NetFault.of("it never stops sending 100", repeats(OddAnswers.CONTINUE, 100)),
          NetFault.of(
                  "its headers are slow and never end", after(answers(OK), repeats("X: y\r\n", 50)))
              .saying("timed out"));
}
