package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;

/** An HTTP client of a server, with persistent connections. */
final class HttpUser {

  private final HttpClient client;
  private final String base;

  /**
   * A client of one server.
   *
   * @param base the URL that all paths are appended to
   */
  HttpUser(String base) {
    this(base, HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build());
  }

  /** A client with its own settings, such as a login and trusted certificates. */
  HttpUser(String base, HttpClient client) {
    this.base = base;
    this.client = client;
  }

  /** Sends JSON; fails if the server does not accept it. */
  String send(String method, String path, String json) throws IOException, InterruptedException {
    var answer =
        client.send(request(path).method(method, body(json)).build(), BodyHandlers.ofString());
    assertThat(answer.statusCode())
        .as("%s %s: %s", method, path, answer.body())
        .isBetween(200, 299);
    return answer.body();
  }

  String send(String method, String path) throws IOException, InterruptedException {
    return send(method, path, "");
  }

  /** Whether the server answers a GET with status 200. */
  boolean isServed(String path) {
    try {
      var answer = client.send(request(path).GET().build(), BodyHandlers.discarding());
      return answer.statusCode() == 200;
    } catch (IOException notYet) {
      return false;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(base + path))
        .timeout(Wait.TIMEOUT)
        .header("Content-Type", "application/json");
  }

  private static HttpRequest.BodyPublisher body(String json) {
    return json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json);
  }
}
