package dev.usagetelemetry.it.server;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A Solr, standalone or a node of a SolrCloud. As in the distribution, it is a web application with
 * its own class loader, in a Jetty that also has the logging.
 */
final class Solr extends LoggedServer {

  private final int port;
  private final HttpUser user;
  private final List<String> options = new ArrayList<>();
  private final List<String> jettyFiles = new ArrayList<>();
  private boolean servesAnybody = true;

  private Solr(Run run, Path directory, int port) {
    super("solr", run, directory, "");
    this.port = port;
    this.user = new HttpUser("http://127.0.0.1:" + port + "/solr/admin");
  }

  static Solr standalone(Run run, Path directory) {
    return new Solr(run, directory, Ports.free(1).get(0));
  }

  /** Two nodes. The first runs their ZooKeeper, and must be up before the second starts. */
  static List<Solr> cloud(Run run, Path directory) {
    var ports = Ports.free(3);
    var first = new Solr(run, directory.resolve("one"), ports.get(0));
    first.options.add("-DzkRun=127.0.0.1:" + ports.get(2));
    first.options.add("-Dbootstrap_confdir=" + first.resource("conf"));
    first.options.add("-Dcollection.configName=PLANTED-config");
    var second = new Solr(run, directory.resolve("two"), ports.get(1));
    second.options.add("-DzkHost=127.0.0.1:" + ports.get(2));
    return List.of(first, second);
  }

  /** Adds system properties, each as {@code key=value}. */
  Solr with(String... properties) {
    Stream.of(properties).map("-D"::concat).forEach(options::add);
    return this;
  }

  /** Adds TLS with one of the files for Jetty in its folder. */
  Solr withTls(String file) throws IOException {
    var values =
        Map.of("keys", Certificate.createIn(directory()), "password", Certificate.PASSWORD);
    jettyFiles.add(configure(file, values).toString());
    servesAnybody = false;
    return this;
  }

  /** Gives a standalone Solr users, permissions and an audit log. */
  Solr withSecurity() throws IOException {
    configure("PLANTED-home/security.json", Map.of());
    servesAnybody = false;
    return this;
  }

  /** Gives a standalone Solr users, and lets it serve requests without credentials too. */
  Solr withUsersAndGuests() throws IOException {
    Files.copy(resource("guests.json"), Files.createDirectories(home()).resolve("security.json"));
    return this;
  }

  HttpUser user() {
    return user;
  }

  /** The name that the other nodes know it by. */
  String nodeName() {
    return "127.0.0.1:" + port + "_solr";
  }

  /** Writes the files of a core, so that it can be created. */
  void prepareCore(String name) throws IOException {
    var conf = Files.createDirectories(home().resolve(name).resolve("conf"));
    for (var file : List.of("solrconfig.xml", "schema.xml")) {
      Files.copy(resource("conf").resolve(file), conf.resolve(file));
    }
  }

  private Path home() {
    return directory().resolve("PLANTED-home");
  }

  @Override
  public JavaCommand command() throws IOException {
    Files.createDirectories(directory().resolve("tmp"));
    configure("PLANTED-home/solr.xml", Map.of("port", port));
    configure("PLANTED-home/zoo.cfg", Map.of());
    configure("webapp/WEB-INF/web.xml", Map.of());
    var jetty = configure("jetty.xml", Map.of("port", port, "jars", webappJars()));
    return java()
        .option("-Xmx300m")
        .option("-Dsolr.solr.home=" + home(), "-Dsolr.log.dir=" + directory().resolve("logs"))
        .option("-Dsolr.install.dir=" + directory())
        .option("-Djava.io.tmpdir=" + directory().resolve("tmp"))
        .option("-Dlog4j2.configurationFile=" + resource("log4j2.xml"))
        .option("-Dsolr.jetty.host=127.0.0.1", "-Djetty.port=" + port)
        .option(options.toArray(String[]::new))
        .main(jettyClassPath(), "org.eclipse.jetty.xml.XmlConfiguration", jetty.toString())
        .argument(jettyFiles.toArray(String[]::new));
  }

  /** Jetty's class path. In the distribution, the logging is in a folder next to Jetty's own. */
  private String jettyClassPath() throws IOException {
    return Stream.concat(jarsIn(jetty()), jarsIn(files()).filter(Solr::isLogging))
        .collect(joining(":"));
  }

  /** The jars of the web application itself: the Jetty around it has the server and its API. */
  private String webappJars() throws IOException {
    return jarsIn(files())
        .filter(jar -> !isLogging(jar) && !jar.matches(".*/(jetty-server|[^/]*servlet-api)-[^/]*"))
        .collect(joining(","));
  }

  private static boolean isLogging(String jar) {
    return jar.matches(".*/(log4j|slf4j|jcl-over-slf4j)-[^/]*");
  }

  private static Stream<String> jarsIn(Path folder) throws IOException {
    try (var jars = Files.list(folder)) {
      return jars.map(Path::toString).toList().stream();
    }
  }

  private Path jetty() throws IOException {
    var jetty = version().startsWith("9.0.") ? "9.4.44.v20210927" : "10.0.26";
    return Artifacts.folder(
        "solr-jetty-" + jetty,
        "org.eclipse.jetty:jetty-webapp:" + jetty,
        "org.eclipse.jetty:jetty-xml:" + jetty,
        "org.eclipse.jetty.http2:http2-server:" + jetty,
        "-org.slf4j:slf4j-api");
  }

  /** Asks if it can, since the log only says that Jetty is up. */
  @Override
  boolean isUp(JavaProcess process) {
    return servesAnybody ? user.isServed("/info/system") : log(process).contains("Started Server@");
  }

  @Override
  public String log(JavaProcess process) {
    return read("logs/solr.log");
  }
}
