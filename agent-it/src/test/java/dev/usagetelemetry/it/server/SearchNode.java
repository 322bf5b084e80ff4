package dev.usagetelemetry.it.server;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The settings and folders of a node of Elasticsearch or of OpenSearch, which have the same names
 * for them.
 */
record SearchNode(Path directory, int httpPort, List<String> settings) {

  private static final String CLUSTER = "PLANTED-cluster";

  /** What the server logs, relative to its directory. */
  static final String LOG = "logs/" + CLUSTER + ".log";

  /** A node without settings for discovery, which forms a cluster by itself. */
  static SearchNode stock(Path directory) {
    var ports = Ports.free(2);
    return of(directory, name(1), ports.get(0), ports.get(1));
  }

  /** A node that is told to stay alone. */
  static SearchNode alone(Path directory) {
    var node = stock(directory);
    node.settings.add("discovery.type: single-node");
    return node;
  }

  /**
   * Nodes that elect one of them.
   *
   * @param initial the setting that lists the first candidates
   */
  static List<SearchNode> cluster(Path directory, int size, String initial) {
    var ports = Ports.free(2 * size);
    var names = IntStream.rangeClosed(1, size).mapToObj(SearchNode::name).collect(joining(", "));
    var seeds =
        ports.stream().skip(size).map(port -> "\"127.0.0.1:" + port + "\"").collect(joining(", "));
    var nodes = new ArrayList<SearchNode>();
    for (var i = 0; i < size; i++) {
      var own = directory.resolve("node" + (i + 1));
      var node = of(own, name(i + 1), ports.get(i), ports.get(size + i));
      node.settings.add("discovery.seed_hosts: [" + seeds + "]");
      node.settings.add(initial + ": [" + names + "]");
      nodes.add(node);
    }
    return nodes;
  }

  private static SearchNode of(Path directory, String name, int httpPort, int transportPort) {
    var node = new SearchNode(directory, httpPort, new ArrayList<>());
    node.settings.add("cluster.name: " + CLUSTER);
    node.settings.add("node.name: " + name);
    node.settings.add("network.host: 127.0.0.1");
    node.settings.add("http.port: " + httpPort);
    node.settings.add("transport.port: " + transportPort);
    node.settings.add("path.data: " + directory.resolve("PLANTED-data"));
    node.settings.add("path.logs: " + directory.resolve("logs"));
    node.settings.add("path.repo: " + node.repository());
    // These tests must also work on a disk that is nearly full.
    node.settings.add("cluster.routing.allocation.disk.threshold_enabled: false");
    return node;
  }

  private static String name(int number) {
    return "PLANTED-node-" + number;
  }

  HttpUser user() {
    return new HttpUser("http://127.0.0.1:" + httpPort);
  }

  /** The folder for repositories. */
  Path repository() {
    return directory.resolve("PLANTED-repository");
  }

  Path temporary() {
    return directory.resolve("tmp");
  }

  /** Writes the settings; returns the folder of the configuration. */
  Path writeSettings(String file) throws IOException {
    var config = directory.resolve("config");
    for (var folder : List.of(config, directory.resolve("logs"), temporary())) {
      Files.createDirectories(folder);
    }
    Files.write(config.resolve(file), settings);
    return config;
  }

  /**
   * Copies a distribution into the node's directory, and installs the plug-in {@code OwnLogin} from
   * the server's programs there.
   *
   * @param server id of its profile
   * @return the copy
   */
  Path installOwnLogin(String server, Run run, Path distribution) throws IOException {
    var home = directory.resolve("home");
    try (var files = Files.walk(distribution)) {
      for (var file : files.toList()) {
        Files.copy(file, home.resolve(distribution.relativize(file)));
      }
    }
    var classes = directory.resolve("classes");
    ClientSources.compile(
        run.jdk(), home.resolve("lib") + "/*", server + "/OwnLogin.java", classes);
    var plugin = Files.createDirectories(home.resolve("plugins/own-login"));
    new JavaCommand(classes)
        .program(run.jdk().resolve("bin/jar"), "cf", plugin.resolve("login.jar").toString(), ".")
        .succeed();
    Files.write(
        plugin.resolve("plugin-descriptor.properties"),
        List.of(
            "name=own-login",
            "description=Demands a login",
            "version=1",
            "classname=planted.OwnLogin",
            "java.version=17",
            server + ".version=" + run.version()));
    return home;
  }

  /**
   * Both refuse to run as root. If root runs the tests, this command runs them as a user who owns
   * nothing and keeps one capability of root's: to access the files of the tests.
   */
  static String[] asUnprivilegedUser() {
    return System.getProperty("user.name").equals("root")
        ? new String[] {
          "setpriv",
          "--reuid=65534",
          "--regid=65534",
          "--clear-groups",
          // Without this, the kernel ignores that capability when it checks whether a file exists.
          "--securebits=+no_setuid_fixup",
          "--inh-caps=+dac_override",
          "--ambient-caps=+dac_override"
        }
        : new String[0];
  }
}
