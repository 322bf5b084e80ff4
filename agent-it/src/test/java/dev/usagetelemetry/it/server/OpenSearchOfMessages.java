package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.document.Terminal;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/** An OpenSearch server for messages, set up with the commands in collector/docs/scaling.md. */
final class OpenSearchOfMessages {

  private static final String PASSWORD = "PLANTED-password-7";

  private final OpenSearch server;
  private final Path directory;

  OpenSearchOfMessages(Path directory) throws IOException, GeneralSecurityException {
    this.server = OpenSearch.secured(directory.resolve("opensearch"));
    this.directory = directory;
  }

  /** Starts it without waiting. */
  JavaProcess launch() throws IOException {
    return server.command().start();
  }

  /**
   * Waits until the administrator can log in, then runs the commands of collector/docs/scaling.md.
   */
  void prepare() throws Exception {
    var administrator = administrator();
    Wait.until(() -> administrator.isServed("/_cluster/health"));
    Files.copy(server.security().authority(), directory.resolve("ca.pem"));
    try (var terminal = new Terminal(directory, Optional.empty())) {
      terminal.run("set -o pipefail; ADMIN_PASSWORD=admin\n" + documentedCommands());
    }
  }

  private String documentedCommands() throws IOException {
    return FencedBlock.in(Built.collectorsManual().resolve("scaling.md")).stream()
        .map(FencedBlock::text)
        .filter(text -> text.startsWith("export SEARCH="))
        .findFirst()
        .orElseThrow()
        .replace("https://search.example.com:9200", server.url())
        .replace("=...", "=" + PASSWORD);
  }

  /** Starts a collector that fills it from a topic. */
  JavaProcess startStore(String topic) throws Exception {
    var store = command("store", "--from", topic, "--to").start();
    store.awaitOnConsole("Reading ");
    return store;
  }

  /** The figures of the page that a collector publishes from it. */
  String figures(String... options) throws Exception {
    publish(options);
    return Files.readString(directory.resolve("page-of-opensearch/figures.json"));
  }

  JavaCommand.Result publish(String... options) throws Exception {
    return command("publish", "--min-group=1", "--to=page-of-opensearch", "--from")
        .argument(options)
        .succeed();
  }

  HttpUser administrator() throws Exception {
    return server.security().administrator(server.url());
  }

  /** A collector command, run as the user for that command. */
  private JavaCommand command(String name, String... options) throws Exception {
    return CollectorJar.command(directory, name)
        .argument(options)
        .argument("opensearch:" + server.url(), "--user", "telemetry-" + name)
        .argument("--ca", server.security().authority().toString())
        .variable("COLLECTOR_OPENSEARCH_PASSWORD", PASSWORD + "\n");
  }

  /** Whether a user may read this path. */
  boolean canRead(String name, String path) throws Exception {
    return server.security().user(server.url(), "telemetry-" + name, PASSWORD).isServed(path);
  }

  /**
   * How many documents each query for deleting in collector/docs/scaling.md selects, with today as
   * its day. This distribution lacks the module that would delete them; {@link BadDaysIT} has it.
   */
  List<Integer> selectedForDeletion() throws Exception {
    var administrator = administrator();
    var page =
        Files.readString(Built.collectorsManual().resolve("scaling.md"))
            .replace("2026-11-27", LocalDate.now(ZoneOffset.UTC).toString());
    var counts = new ArrayList<Integer>();
    for (var request :
        Pattern.compile("POST (\\S+)/_update_by_query.*\n(\\{\"query\".*), \"script\"")
            .matcher(page)
            .results()
            .toList()) {
      var answer = administrator.send("POST", request.group(1) + "/_count", request.group(2) + "}");
      counts.add(JsonMapper.shared().readTree(answer).path("count").asInt());
    }
    return counts;
  }

  /** All documents of a product. */
  String documents(String product) throws Exception {
    var administrator = administrator();
    administrator.send("POST", "/telemetry-*/_refresh");
    return administrator.send("GET", "/telemetry-" + product + "-*/_search?size=1000");
  }
}
