package dev.usagetelemetry.it.fault;

import static dev.usagetelemetry.it.endpoint.Http.after;
import static dev.usagetelemetry.it.endpoint.Http.answers;
import static dev.usagetelemetry.it.endpoint.Http.repeats;
import static dev.usagetelemetry.it.endpoint.Http.status;

import dev.usagetelemetry.it.endpoint.Http;
import java.util.List;
import java.util.stream.Stream;

/** Endpoints that accept the message, and answer with something odd. */
final class OddAnswers {

  private static final String OK = "HTTP/1.1 200 OK\r\n";

  private static final String CHUNKED = "Transfer-Encoding: chunked\r\n\r\n";

  static final String CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n";

  private OddAnswers() {}

  static final List<NetFault> ALL =
      List.of(
          NetFault.of("it talks SSH", answers("SSH-2.0-OpenSSH_9.9\r\n\r\n")),
          NetFault.of("it talks TLS", answers("\u0015\u0003\u0003\u0000\u0002\u0002(")),
          NetFault.of("it talks HTTP/2", answers("\0\0\u0012\u0004\0\0\0\0\0\0\u0003\0\0\0d")),
          NetFault.of("it talks HTTP/0.9", answers("<html>no</html>\r\n\r\n")),
          NetFault.of("it talks SMTP", answers("220 mail ESMTP\r\n\r\n")),
          NetFault.of("its status is a word", answers("HTTP/1.1 abc\r\n\r\n")),
          NetFault.of("its status is too small", answers("HTTP/1.1 099 x\r\n\r\n")),
          NetFault.of("its status is too large", answers("HTTP/1.1 1200 x\r\n\r\n")),
          NetFault.of("its status is negative", answers("HTTP/1.1 -200 x\r\n\r\n")),
          NetFault.of("it answers with NUL", answers("\0".repeat(5000))),
          NetFault.of("it answers with blanks", answers(" ".repeat(5000) + "\r\n\r\n")),
          NetFault.of("it answers with a megabyte of garbage", answers("x".repeat(1 << 20))),
          NetFault.of("it answers with an empty line", answers("\r\n\r\n")),
          NetFault.of("its status line never ends", answers("HTTP/1.1 200 " + "x".repeat(1 << 20)))
              .countsAsSent(),
          NetFault.of("its headers have a megabyte", answers(OK + "X: " + "x".repeat(1 << 20)))
              .countsAsSent(),
          NetFault.of("it sends 100,000 headers", answers(OK + "X: y\r\n".repeat(100_000)))
              .countsAsSent(),
          NetFault.of("its body never ends", after(answers(OK + "\r\n"), repeats("x", 0)))
              .countsAsSent(),
          NetFault.of(
                  "it announces a body of a terabyte",
                  answers(OK + "Content-Length: 1099511627776\r\n\r\nx"))
              .countsAsSent(),
          NetFault.of(
                  "it announces a body of negative length",
                  answers(OK + "Content-Length: -1\r\n\r\n"))
              .countsAsSent(),
          NetFault.of("its chunks are invalid", answers(OK + CHUNKED + "zz\r\nx")).countsAsSent(),
          NetFault.of("it sets cookies", answers(OK + "Set-Cookie: a=b\r\n".repeat(30) + "\r\n"))
              .countsAsSent(),
          NetFault.of("it sends Unix line endings", answers("HTTP/1.1 200 OK\n\n")).countsAsSent(),
          NetFault.of(
                  "it sends 103 first", answers("HTTP/1.1 103 Early\r\nA: b\r\n\r\n" + Http.TAKEN))
              .countsAsSent(),
          NetFault.of("it sends 100 three times first", answers(CONTINUE.repeat(3) + Http.TAKEN))
              .countsAsSent(),
          NetFault.of("it sends 100 fifty times first", answers(CONTINUE.repeat(50) + Http.TAKEN))
              .countsAsSent(),
          NetFault.of("it sends 100 a hundred thousand times", answers(CONTINUE.repeat(100_000))),
          NetFault.of("it sends 100 and closes", answers(CONTINUE)),
          NetFault.of(
              "it switches protocols", answers("HTTP/1.1 101 Switching\r\nUpgrade: h2c\r\n\r\n")),
          redirect("to another host", "http://elsewhere.example.com/"),
          redirect("to a file", "file:///etc/passwd"),
          redirect("to the same URL", "/t"),
          redirect("without a location", ""),
          retryAfter("an hour", "3600"),
          retryAfter("a thousand years", "31536000000"),
          retryAfter("a negative time", "-5"),
          retryAfter("a number of 200 digits", "9".repeat(200)),
          retryAfter("a word", "soon"),
          retryAfter("a time in the past", "Wed, 21 Oct 2015 07:28:00 GMT"),
          retryAfter("an invalid time", "Wed, 99 Foo 2015 77:28:00 GMT"));

  private static NetFault redirect(String how, String location) {
    return NetFault.of(
            "it redirects " + how,
            answers("HTTP/1.1 301 Moved\r\nLocation: " + location + "\r\n\r\n"))
        .saying("status 301, redirects are not followed");
  }

  private static NetFault retryAfter(String how, String value) {
    return NetFault.of(
            "it sends a Retry-After of " + how,
            answers("HTTP/1.1 429 Busy\r\nRetry-After: " + value + "\r\n\r\n"))
        .saying("status 429");
  }

  static List<NetFault> statuses() {
    return Stream.of(
            "302 Found",
            "307 Temporary",
            "308 Permanent",
            "400 Bad",
            "401 Who",
            "403 No",
            "404 Where",
            "405 How",
            "407 Proxy",
            "408 Late",
            "410 Gone",
            "411 Length",
            "413 Much",
            "415 What",
            "418 Tea",
            "421 Else",
            "425 Early",
            "426 Upgrade",
            "431 Head",
            "451 Law",
            "500 Oops",
            "501 Never",
            "502 Gateway",
            "503 Busy",
            "504 Late",
            "507 Full",
            "511 Portal",
            "599 Odd")
        .map(text -> NetFault.of("it answers " + text, status(text)).saying("status .*"))
        .toList();
  }
}
