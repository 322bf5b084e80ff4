package dev.usagetelemetry.it.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.assertion.ExpectedMessage;
import dev.usagetelemetry.it.assertion.Messages;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.awaitility.core.ConditionTimeoutException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An endpoint on loopback that keeps the messages it gets. */
public final class Receiver implements AutoCloseable {

  private final String url;
  private final Supplier<List<String>> bodies;
  private final AutoCloseable server;
  private final List<String> headerFields = new CopyOnWriteArrayList<>();

  /** Starts an endpoint in this JVM. */
  public Receiver() throws IOException {
    this("http", HttpServer.create(anyPort(), 0));
  }

  private Receiver(String scheme, HttpServer http) {
    var received = new CopyOnWriteArrayList<String>();
    http.createContext("/", exchange -> take(exchange, received));
    http.start();
    url = scheme + "://127.0.0.1:" + http.getAddress().getPort() + "/telemetry";
    bodies = () -> List.copyOf(received);
    server = () -> http.stop(0);
  }

  private Receiver(int port, Path file, JavaProcess process) {
    url = "http://127.0.0.1:" + port + "/telemetry";
    bodies = () -> lines(file);
    server = process;
  }

  /** Starts an HTTPS endpoint in this JVM, with a key store from {@link Certificate}. */
  public static Receiver overTls(Path keyStore) throws IOException, GeneralSecurityException {
    var password = Certificate.PASSWORD.toCharArray();
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(keyStore.toFile(), password), password);
    var tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    var https = HttpsServer.create(anyPort(), 0);
    https.setHttpsConfigurator(new HttpsConfigurator(tls));
    return new Receiver("https", https);
  }

  private static InetSocketAddress anyPort() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  }

  /** Starts the receiver that comes with the agent in a separate network. */
  public static Receiver within(Network network, Path directory) throws IOException {
    return ofTheAgent(network.join(new JavaCommand(directory)), directory);
  }

  /** Makes a command start the receiver that comes with the agent. */
  public static Receiver ofTheAgent(JavaCommand command, Path directory) throws IOException {
    var port = Ports.free(1).get(0);
    var file = Files.createTempFile(Files.createDirectories(directory), "messages", ".json");
    var process =
        command
            .jar(Built.agent(), "receive", "--port", port.toString(), "--file", file.toString())
            .start();
    process.awaitOnConsole("Receiving at");
    return new Receiver(port, file, process);
  }

  /** The endpoint's address. */
  public String url() {
    return url;
  }

  /** All messages so far, in the order of their arrival. The list does not grow afterward. */
  public List<String> bodies() {
    return bodies.get();
  }

  /** The header fields of all requests to an endpoint in this JVM, with names in lower case. */
  public List<String> headerFields() {
    return headerFields;
  }

  /** Waits for the next message that meets a condition. */
  public JsonNode awaitNext(Predicate<JsonNode> holds) {
    return awaitFrom(bodies().size(), holds);
  }

  /**
   * Waits for the next message that has some values.
   *
   * @param part as for {@link ExpectedMessage#part}
   */
  public JsonNode awaitNext(String part) {
    return awaitFrom(bodies().size(), ExpectedMessage.part(part));
  }

  /** Waits for an expected message; one that has already come counts, too. */
  public JsonNode awaitMatch(ExpectedMessage expected) {
    return awaitFrom(0, expected);
  }

  private JsonNode awaitFrom(int first, ExpectedMessage expected) {
    try {
      return awaitFrom(first, expected::matches);
    } catch (ConditionTimeoutException never) {
      expected.assertMatches(Messages.last(this));
      throw never;
    }
  }

  /** Waits for any message. */
  public JsonNode awaitAny() {
    return awaitFrom(0, message -> true);
  }

  private JsonNode awaitFrom(int first, Predicate<JsonNode> holds) {
    Wait.until(
        "a message", () -> bodies().stream().skip(first).anyMatch(body -> holds.test(parse(body))));
    return bodies().stream()
        .skip(first)
        .map(Receiver::parse)
        .filter(holds)
        .findFirst()
        .orElseThrow();
  }

  public static JsonNode parse(String body) {
    return JsonMapper.shared().readTree(body);
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void take(HttpExchange exchange, List<String> received) throws IOException {
    try (exchange) {
      exchange
          .getRequestHeaders()
          .forEach((name, values) ->
              headerFields.add(name.toLowerCase(Locale.ROOT) + ": " + String.join(",", values)));
      received.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      exchange.sendResponseHeaders(204, -1);
    }
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (Exception ending) {
      throw new IllegalStateException(ending);
    }
  }
}
