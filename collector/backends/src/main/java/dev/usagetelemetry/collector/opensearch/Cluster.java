package dev.usagetelemetry.collector.opensearch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** A minimal HTTP client for an OpenSearch cluster. */
public final class Cluster {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);
  private static final int TOO_LARGE = 413;
  private static final int TOO_MANY_REQUESTS = 429;

  /**
   * The words that OpenSearch 2 and 3 share in their error for too many shards, which has no type
   * of its own. Despite its status 400, a retry succeeds once somebody deletes an index.
   */
  private static final String SHARD_LIMIT_ERROR = "shards open";

  /** An error that a retry does not fix, such as a wrong password or a missing permission. */
  public static sealed class Refusal extends IOException {
    Refusal(String why) {
      super(why);
    }
  }

  /** The refusal of a request that involves a closed index. */
  static final class IndexClosed extends Refusal {
    final String index;

    IndexClosed(String index) {
      super("the index " + index + " is closed in OpenSearch");
      this.index = index;
    }
  }

  /** The refusal of a request whose body is too large for OpenSearch, or for a proxy before it. */
  static final class TooLarge extends Refusal {
    TooLarge() {
      super("OpenSearch answered 413: raise its limit for a request's size, or that of its proxy");
    }
  }

  private final URI url;
  private final Duration responseTimeout;
  private final @Nullable String authorization;
  private final HttpClient client;

  /**
   * Creates the client without connecting yet.
   *
   * @param url the URL of a node of the cluster, or of a load balancer
   * @param credentials {@code USER:PASSWORD}, or null if none are needed
   */
  public Cluster(URI url, @Nullable String credentials, SSLContext trusted) {
    this(url, credentials, trusted, RESPONSE_TIMEOUT);
  }

  Cluster(URI url, @Nullable String credentials, SSLContext trusted, Duration responseTimeout) {
    this.url = url;
    this.responseTimeout = responseTimeout;
    this.authorization =
        credentials == null
            ? null
            : "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    this.client =
        HttpClient.newBuilder().sslContext(trusted).connectTimeout(CONNECT_TIMEOUT).build();
  }

  /**
   * Posts JSON, and returns the parsed response.
   *
   * @param list a JSON pointer to an array that the response must have, to rule out a proxy's own
   *     page
   * @throws Refusal if a retry would not help
   */
  JsonNode post(String path, String json, String list) throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(url.resolve(path))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json));
    if (authorization != null) {
      request.header("Authorization", authorization);
    }
    var response = send(request.build());
    var answer = read(response);
    requireSuccess(response.statusCode(), answer.path("error"));
    if (!answer.at(list).isArray()) {
      throw new IOException("the answer is not from OpenSearch");
    }
    return answer;
  }

  /**
   * Sends a request, and adds a readable reason to a failure, because Java's HTTP client gives no
   * message for a refused connection or an unknown host.
   */
  private HttpResponse<byte[]> send(HttpRequest request) throws IOException, InterruptedException {
    // The timeout of an HttpRequest would end with the headers, and not cover the body
    // (JDK-8258397).
    var response = client.sendAsync(request, BodyHandlers.ofByteArray());
    try {
      return response.get(responseTimeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      throw new IOException(
          "OpenSearch cannot be reached at %s: request timed out".formatted(url), late);
    } catch (ExecutionException failure) {
      var cause = "nothing answers there";
      for (var each = failure.getCause(); each != null; each = each.getCause()) {
        if (each instanceof UnresolvedAddressException) {
          cause = "its host name is unknown";
        } else if (each.getMessage() != null) {
          cause = each.getMessage();
        }
      }
      throw new IOException(
          "OpenSearch cannot be reached at %s: %s".formatted(url, cause), failure);
    } finally {
      response.cancel(true); // Closes the connection of an unfinished request.
    }
  }

  /**
   * Throws unless the HTTP status is 2xx: a {@link Refusal} if a retry would not help. The
   * exception omits OpenSearch's own reason, which quotes messages and names the user.
   */
  static void requireSuccess(int status, JsonNode error) throws IOException {
    if (error.path("reason").asString("").contains(SHARD_LIMIT_ERROR)) {
      throw new IOException(
          "OpenSearch has no room for another index: delete old ones, or raise"
              + " cluster.max_shards_per_node");
    } else if (error.path("type").asString("").equals("index_closed_exception")) {
      throw new IndexClosed(error.path("index").asString(""));
    } else if (status == TOO_LARGE) {
      throw new TooLarge();
    }
    var why =
        "OpenSearch answered %d %s".formatted(status, error.path("type").asString("")).strip();
    if (status < 200 || status >= 500 || status == TOO_MANY_REQUESTS) {
      throw new IOException(why);
    } else if (status >= 300) {
      throw new Refusal(why);
    }
  }

  private static JsonNode read(HttpResponse<byte[]> response) {
    try {
      return JsonMapper.shared().readTree(response.body());
    } catch (JacksonException notJson) {
      return MissingNode.getInstance();
    }
  }
}
