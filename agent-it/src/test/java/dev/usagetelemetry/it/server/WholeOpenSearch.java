package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Conda;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** OpenSearch with its modules for deleting and for scripts, which Maven Central lacks. */
final class WholeOpenSearch {

  private final SearchNode node;

  WholeOpenSearch(Path directory) {
    this.node = SearchNode.alone(directory);
  }

  /** As the collector names it. */
  String address() {
    return "opensearch:http://127.0.0.1:" + node.httpPort();
  }

  HttpUser user() {
    return node.user();
  }

  /** Starts it without waiting. */
  JavaProcess launch() throws IOException {
    var home = Conda.environment("opensearch", "2.19.1").resolve("libexec/opensearch");
    Files.createDirectories(home.resolve("plugins"));
    var config = node.writeSettings("opensearch.yml");
    Files.write(
        config.resolve("log4j2.properties"),
        Files.readAllBytes(home.resolve("config/log4j2.properties")));
    return new JavaCommand(node.directory())
        .under(SearchNode.asUnprivilegedUser())
        .option(
            "-Xms400m",
            "-Xmx400m",
            "-Djava.security.manager=allow",
            "-Djava.io.tmpdir=" + node.temporary())
        .option("-Dopensearch.path.home=" + home, "-Dopensearch.path.conf=" + config)
        .option("-Dopensearch.distribution.type=tar", "-Dopensearch.bundled_jdk=false")
        .option("-Dlog4j.shutdownHookEnabled=false", "-Dlog4j2.disable.jmx=true")
        .main(home.resolve("lib") + "/*", "org.opensearch.bootstrap.OpenSearch")
        .start();
  }

  /** Waits until it answers, and installs the collector's template. */
  void prepare() throws Exception {
    awaitStart();
    var template = CollectorJar.command(node.directory(), "opensearch", "template").succeed().out();
    node.user().send("PUT", "/_index_template/telemetry", template);
  }

  /** Waits until all that it has can be searched. */
  void refresh() throws Exception {
    awaitStart();
    node.user().send("POST", "/telemetry-*/_refresh");
  }

  private void awaitStart() {
    Wait.until(
        "OpenSearch",
        () -> node.user().isServed("/_cluster/health?wait_for_status=yellow&timeout=1s"));
  }

  /**
   * Sends the request of collector/docs/scaling.md that has an example value, with another value.
   */
  void deleteAsDocumented(String example, String value) throws Exception {
    refresh();
    var request =
        Pattern.compile("POST (/telemetry\\S+_by_query\\S*)\n(.*)")
            .matcher(Files.readString(Built.collectorsManual().resolve("scaling.md")))
            .results()
            .filter(each -> each.group(2).contains(example))
            .findFirst()
            .orElseThrow();
    node.user().send("POST", request.group(1), request.group(2).replace(example, value));
  }

  /** Its first thousand documents. */
  String documents() throws Exception {
    refresh();
    return node.user().send("GET", "/telemetry-*/_search?size=1000");
  }
}
