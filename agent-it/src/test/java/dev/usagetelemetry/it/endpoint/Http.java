package dev.usagetelemetry.it.endpoint;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.TimeUnit;

/** Good and bad ways to answer an HTTP request. */
public final class Http {

  public static final String TAKEN = "HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n";

  private Http() {}

  /** Accepts the message. */
  public static void acceptMessage(Socket connection) throws IOException {
    readMessage(connection);
    say(connection, TAKEN);
  }

  /** Reads the message and answers with this text. */
  public static ScriptedEndpoint.Behavior answers(String text) {
    return connection -> {
      readMessage(connection);
      say(connection, text);
    };
  }

  public static ScriptedEndpoint.Behavior status(String status) {
    return answers("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n");
  }

  /** Runs one behavior after another. */
  public static ScriptedEndpoint.Behavior after(
      ScriptedEndpoint.Behavior first, ScriptedEndpoint.Behavior then) {
    return connection -> {
      first.with(connection);
      then.with(connection);
    };
  }

  /** Ends the connection with a reset. */
  public static void reset(Socket connection) throws IOException {
    connection.setSoLinger(true, 0);
  }

  /** Keeps the connection for longer than the agent waits, and neither reads nor writes. */
  public static void hang(Socket connection) throws InterruptedException {
    TimeUnit.SECONDS.sleep(20);
  }

  /** Reads the request one byte at a time, and never answers. */
  public static void readSlowly(Socket connection) throws IOException, InterruptedException {
    while (connection.getInputStream().read() >= 0) {
      TimeUnit.MILLISECONDS.sleep(200);
    }
  }

  /** Sends one character at a time. */
  public static ScriptedEndpoint.Behavior answersSlowly(String text) {
    return connection -> {
      for (var at = 0; at < text.length(); at++) {
        say(connection, text.substring(at, at + 1));
        TimeUnit.MILLISECONDS.sleep(500);
      }
    };
  }

  /** Sends the same text again and again, as long as the other side accepts it. */
  public static ScriptedEndpoint.Behavior repeats(String text, long pauseMillis) {
    return connection -> {
      while (!Thread.currentThread().isInterrupted()) {
        say(connection, text);
        TimeUnit.MILLISECONDS.sleep(pauseMillis);
      }
    };
  }

  public static void say(Socket connection, String text) throws IOException {
    connection.getOutputStream().write(text.getBytes(ISO_8859_1));
    connection.getOutputStream().flush();
  }

  /** Reads up to the empty line. */
  public static String readHead(Socket connection) throws IOException {
    var in = connection.getInputStream();
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      var next = in.read();
      if (next < 0) {
        throw new IOException("the request is cut off");
      }
      head.append((char) next);
    }
    return head.toString();
  }

  /** Reads up to the end of the body, by its Content-Length. */
  public static void readMessage(Socket connection) throws IOException {
    var head = readHead(connection);
    var length = head.replaceAll("(?is).*content-length: *(\\d+).*", "$1");
    connection.getInputStream().readNBytes(Integer.parseInt(length));
  }
}
