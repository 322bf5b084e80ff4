package dev.usagetelemetry.it.server;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An OpenSearch from the minimal distribution, alone or as a node of a cluster. */
final class OpenSearch extends LoggedServer {

  private final SearchNode node;
  private boolean warningsOnly;
  private @Nullable SecurityPlugin security;
  private @Nullable Path homeWithPlugin;

  private OpenSearch(Run run, SearchNode node) throws IOException {
    super(
        "opensearch",
        hasSecurityManager(run.version()) ? run.within(11, 23) : run.within(21, Integer.MAX_VALUE),
        node.directory(),
        "] started");
    this.node = node;
  }

  static OpenSearch alone(Run run, Path directory) throws IOException {
    return new OpenSearch(run, SearchNode.stock(directory));
  }

  /** A node with the security plug-in, which requires a login. */
  static OpenSearch secured(Path directory) throws IOException, GeneralSecurityException {
    return secured(SearchNode.alone(directory));
  }

  /** A node whose security plug-in has no users, and TLS only between nodes. */
  static OpenSearch withTransportTlsOnly(Path directory)
      throws IOException, GeneralSecurityException {
    var server = secured(SearchNode.stock(directory));
    server
        .node
        .settings()
        .removeIf(line -> line.startsWith("plugins.") && !line.contains(".transport."));
    return server.with("plugins.security.ssl_only: true");
  }

  private static OpenSearch secured(SearchNode node) throws IOException, GeneralSecurityException {
    var server = new OpenSearch(Run.of(SecurityPlugin.OPENSEARCH), node);
    var plugin = new SecurityPlugin(node.directory().resolve("config"));
    server.node.settings().addAll(plugin.settings());
    server.security = plugin;
    return server;
  }

  /** Nodes that elect a cluster manager. */
  static List<OpenSearch> cluster(Run run, Path directory, int size) throws IOException {
    var nodes = new ArrayList<OpenSearch>();
    for (var node : SearchNode.cluster(directory, size, "cluster.initial_cluster_manager_nodes")) {
      nodes.add(new OpenSearch(run, node));
    }
    return nodes;
  }

  /** Adds settings, each as {@code key: value}. */
  OpenSearch with(String... settings) {
    node.settings().addAll(List.of(settings));
    return this;
  }

  /** Sets every level in its Log4j configuration to warn. */
  OpenSearch loggingWarningsOnly() {
    warningsOnly = true;
    return this;
  }

  /** Installs a plug-in of another maker that demands a login. */
  OpenSearch withOwnLogin() throws IOException {
    homeWithPlugin = node.installOwnLogin(id(), run(), files());
    return this;
  }

  private Path home() throws IOException {
    return homeWithPlugin == null ? files() : homeWithPlugin;
  }

  HttpUser user() {
    return node.user();
  }

  String url() {
    return (security == null ? "http" : "https") + "://127.0.0.1:" + node.httpPort();
  }

  SecurityPlugin security() {
    return requireNonNull(security);
  }

  /** The folder for repositories. */
  Path repository() {
    return node.repository();
  }

  @Override
  public JavaCommand command() throws IOException {
    var distribution = security == null ? home() : SecurityPlugin.distribution();
    var config = node.writeSettings("opensearch.yml");
    var logging = Files.readString(distribution.resolve("config/log4j2.properties"));
    Files.writeString(
        config.resolve("log4j2.properties"),
        warningsOnly ? logging.replaceAll("(?m)^(.*\\.level *=).*$", "$1 warn") : logging);
    return java()
        .under(SearchNode.asUnprivilegedUser())
        .option("-Xms400m", "-Xmx400m")
        .option("-Djava.io.tmpdir=" + node.temporary())
        .option("-Dopensearch.path.home=" + distribution, "-Dopensearch.path.conf=" + config)
        .option("-Dopensearch.distribution.type=tar", "-Dopensearch.bundled_jdk=false")
        .option("-Dlog4j.shutdownHookEnabled=false", "-Dlog4j2.disable.jmx=true")
        .option(securityOption(distribution))
        .main(distribution.resolve("lib") + "/*", "org.opensearch.bootstrap.OpenSearch");
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    var home = files();
    var classPath =
        Stream.of("lib", "lib/tools/keystore-cli", "lib/tools/plugin-cli")
            .map(folder -> home.resolve(folder) + "/*")
            .collect(joining(":"));
    return command
        .on(run().jdk())
        .option("-Dopensearch.path.home=" + home)
        .option("-Dopensearch.path.conf=" + home.resolve("config"))
        .mainLine(classPath, "org.opensearch." + line);
  }

  /** From the stock jvm.options: version 3 has an agent instead of the SecurityManager. */
  private String securityOption(Path distribution) {
    return hasSecurityManager(version())
        ? "-Djava.security.manager=allow"
        : "-javaagent:" + distribution.resolve("agent/opensearch-agent.jar");
  }

  /** OpenSearch 2 installs one, which JDK 24 no longer has. */
  private static boolean hasSecurityManager(String version) {
    return version.startsWith("2.");
  }

  @Override
  public String log(JavaProcess process) {
    return read(SearchNode.LOG);
  }
}
