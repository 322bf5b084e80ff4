package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An Elasticsearch from the minimal distribution, alone or as a node of a cluster. */
final class Elasticsearch extends LoggedServer {

  private static final String OPEN = "xpack.security.enabled: false";

  private final SearchNode node;
  private @Nullable Path homeWithPlugin;

  private Elasticsearch(Run run, SearchNode node) throws IOException {
    // Elasticsearch 8 has a SecurityManager, which JDK 24 no longer has.
    super("elasticsearch", run.within(17, 23), node.directory(), "] started");
    this.node = node;
  }

  /** A node as it is installed: from version 8 on, it demands a login. */
  static Elasticsearch stock(Run run, Path directory) throws IOException {
    return new Elasticsearch(run, SearchNode.stock(directory));
  }

  /** A node without security that stays alone. */
  static Elasticsearch alone(Run run, Path directory) throws IOException {
    return new Elasticsearch(run, SearchNode.alone(directory)).with(OPEN);
  }

  /** Nodes that elect a master. */
  static List<Elasticsearch> cluster(Run run, Path directory, int size) throws IOException {
    var nodes = new ArrayList<Elasticsearch>();
    for (var node : SearchNode.cluster(directory, size, "cluster.initial_master_nodes")) {
      nodes.add(new Elasticsearch(run, node).with(OPEN));
    }
    return nodes;
  }

  /** Adds settings, each as {@code key: value}. */
  Elasticsearch with(String... settings) {
    node.settings().addAll(List.of(settings));
    return this;
  }

  /** Installs a plug-in of another maker that demands a login. */
  Elasticsearch withOwnLogin() throws IOException {
    homeWithPlugin = node.installOwnLogin(id(), run(), files());
    return this;
  }

  private Path home() throws IOException {
    return homeWithPlugin == null ? files() : homeWithPlugin;
  }

  SearchNode node() {
    return node;
  }

  /** Starts the server as its script does, through a small JVM that then waits for it. */
  @Override
  public JavaCommand command() throws IOException {
    var config = node.writeSettings("elasticsearch.yml");
    for (var stock : List.of("log4j2.properties", "jvm.options")) {
      Files.writeString(
          config.resolve(stock), Files.readString(files().resolve("config").resolve(stock)));
    }
    Files.createDirectories(config.resolve("jvm.options.d"));
    return program(new JavaCommand(directory()), "server", config)
        .variable("ES_JAVA_OPTS", "-Xms400m -Xmx400m")
        .variable("ES_TMPDIR", node.temporary().toString());
  }

  /** Its own script, with the agent where its page says. */
  @Override
  public JavaCommand commandWithAgent(String settings) throws IOException {
    command();
    var config = directory().resolve("config");
    Files.writeString(
        config.resolve("jvm.options.d/usage-telemetry.options"),
        "-javaagent:" + Built.agent() + (settings.isEmpty() ? "" : "=" + settings));
    return new JavaCommand(directory())
        .under(SearchNode.asUnprivilegedUser())
        .program(Path.of("bash"), home().resolve("bin/elasticsearch").toString())
        .variable("ES_JAVA_HOME", run().jdk().toString())
        .variable("ES_PATH_CONF", config.toString())
        .variable("ES_JAVA_OPTS", "-Xms400m -Xmx400m -XX:TieredStopAtLevel=1")
        .variable("ES_TMPDIR", node.temporary().toString())
        .keepingLedger()
        .planted();
  }

  /**
   * Adds a program of the distribution to a command, as the scripts run it. The scripts themselves
   * unset JAVA_TOOL_OPTIONS.
   *
   * @param name such as {@code server} or {@code keystore}
   * @param config the folder of elasticsearch.yml
   */
  private JavaCommand program(JavaCommand command, String name, Path config) throws IOException {
    var home = home();
    return command
        .on(run().jdk())
        .under("env", "--chdir=" + home)
        .under(SearchNode.asUnprivilegedUser())
        .option("-Dcli.name=" + name, "-Dcli.script=" + home.resolve("bin/elasticsearch"))
        .option("-Dcli.libs=lib/tools/" + name + "-cli")
        .option("-Des.path.home=" + home, "-Des.path.conf=" + config)
        .option("-Des.distribution.type=zip", "-Des.java.type=JAVA_HOME")
        .main(
            home.resolve("lib") + "/*:" + home.resolve("lib/cli-launcher") + "/*",
            "org.elasticsearch.launcher.CliToolLauncher");
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    var words = line.split(" ", -1);
    return program(command, words[0], files().resolve("config")).argument(words[1]);
  }

  @Override
  public String log(JavaProcess process) {
    return read(SearchNode.LOG);
  }
}
