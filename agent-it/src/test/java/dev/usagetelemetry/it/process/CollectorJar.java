package dev.usagetelemetry.it.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.Base64;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the built collector on a free port of this machine. */
public final class CollectorJar implements AutoCloseable {

  /** What follows the URL in "Listening on URL, for ...", a line that is written in pieces. */
  private static final String END_OF_THE_URL = "/, for ";

  private static final Pattern PASSWORD =
      Pattern.compile("password until the next start is (\\S+)");
  private static final Pattern STORED = Pattern.compile("telemetry_messages_total\\{[^}]*} (\\d+)");

  private final JavaProcess process;
  private final Path directory;

  private CollectorJar(JavaProcess process, Path directory) {
    this.process = process;
    this.directory = directory;
  }

  /** Starts a collector; returns when it listens. */
  public static CollectorJar start(Path directory, String... options) throws IOException {
    // Shows even a fleet of a few nodes.
    return started(
        END_OF_THE_URL,
        directory,
        words(options, "run", "--port=0", "--min-group=1", "--data", messages(directory)));
  }

  /** Starts a collector that stores nothing, and puts messages into a topic. */
  public static CollectorJar startIntake(Path directory, String topic, String... options)
      throws IOException {
    return startIntake(directory, 0, topic, options);
  }

  public static CollectorJar startIntake(Path directory, int port, String topic, String... options)
      throws IOException {
    return started(
        END_OF_THE_URL,
        directory,
        words(options, "intake", "--port=" + port, "--per-address=0", "--to", topic));
  }

  /** Starts a collector that stores the messages of a topic. */
  public static CollectorJar startStore(Path directory, String topic, String... options)
      throws IOException {
    return started(
        "Reading ",
        directory,
        words(options, "store", "--data", messages(directory), "--from", topic));
  }

  /** Starts a {@link #command} that has a port; returns when it listens. */
  public static CollectorJar listening(JavaCommand command, Path directory) throws IOException {
    var process = command.start();
    process.awaitOnConsole(END_OF_THE_URL);
    return new CollectorJar(process, directory);
  }

  private static String[] words(String[] options, String... first) {
    return Stream.concat(Stream.of(first), Stream.of(options)).toArray(String[]::new);
  }

  private static CollectorJar started(String said, Path directory, String... words)
      throws IOException {
    var process = command(directory, words).start();
    process.awaitOnConsole(said);
    return new CollectorJar(process, directory);
  }

  /** A command of the collector, with its options. */
  public static JavaCommand command(Path directory, String... words) {
    return new JavaCommand(directory)
        .on(Built.buildsJdk())
        .option("-Xmx512m")
        .jar(Built.collector(), words);
  }

  private static String messages(Path directory) {
    return directory.resolve("messages").toString();
  }

  /** The URL that takes messages and shows the page. */
  public String url() {
    return process.out().replaceAll("(?s).*Listening on (\\S+/),.*", "$1");
  }

  /** Returns when this many messages are stored. Reads the metrics, since the page is cached. */
  public void awaitMessages(int messages) {
    Wait.patiently("messages in the collector")
        .pollInterval(200, MILLISECONDS)
        .until(() ->
            STORED.matcher(get("metrics")).results().mapToInt(CollectorJar::count).sum()
                >= messages);
  }

  private static int count(MatchResult stored) {
    return Integer.parseInt(stored.group(1));
  }

  /** Whether {@code /health} answers 200, and not 503. */
  public boolean isHealthy() throws IOException {
    var connection = (HttpURLConnection) URI.create(url() + "health").toURL().openConnection();
    return connection.getResponseCode() == 200;
  }

  public JsonNode figures() throws IOException {
    return JsonMapper.shared().readTree(get("figures.json"));
  }

  /** Reads a document, with the random password if the collector has printed one. */
  private String get(String path) throws IOException {
    var connection = URI.create(url() + path).toURL().openConnection();
    var printed = PASSWORD.matcher(process.out());
    if (printed.find()) {
      var login = ("reader:" + printed.group(1)).getBytes(UTF_8);
      connection.setRequestProperty(
          "Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }
    try (var in = connection.getInputStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  public static String messageOfANewNode() {
    return "{\"version\":\"4.4.0\",\"uptime\":\"01:00:00\",\"cluster\":{\"nodeId\":\"%s\"}}"
        .formatted(UUID.randomUUID());
  }

  /**
   * Posts a message, if wanted with the name and value of a header field; returns the status of the
   * answer, or 0 if no answer came.
   */
  public int post(String product, String message, String... header) {
    return post(URI.create(url() + product), message, header);
  }

  public static int post(URI to, String message, String... header) {
    try {
      var connection = (HttpURLConnection) to.toURL().openConnection();
      connection.setReadTimeout(20_000);
      connection.setDoOutput(true);
      connection.setRequestProperty("Content-Type", "application/json; charset=utf-8");
      if (header.length > 0) {
        connection.setRequestProperty(header[0], header[1]);
      }
      connection.getOutputStream().write(message.getBytes(UTF_8));
      return connection.getResponseCode();
    } catch (IOException noAnswer) {
      return 0;
    }
  }

  /** What it has logged. */
  public String log() {
    return process.err();
  }

  /** Sends SIGKILL. */
  public void kill() {
    process.kill();
  }

  /** Sends SIGTERM, and returns the exit status. */
  public int stop() {
    process.terminate();
    return process.awaitExit();
  }

  /** Stops it, and writes the page as a file. */
  public Path publish(String... options) throws IOException {
    process.terminate();
    var page = directory.resolve("page");
    command(directory, "publish", "--min-group=1", "--data", messages(directory))
        .argument("--to", page.toString())
        .argument(options)
        .succeed();
    return page.resolve("index.html");
  }

  /** Stops it, and returns the nodes of the first product's last day. */
  public int publishedNodes() throws IOException {
    var figures = JsonMapper.shared().readTree(publish().resolveSibling("figures.json"));
    return figures.at("/products/0/nodes").asInt();
  }

  @Override
  public void close() {
    process.close();
  }
}
