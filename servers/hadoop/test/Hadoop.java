package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A process of HDFS or YARN. */
final class Hadoop extends LoggedServer {

  private static final String NAME_NODE = "hdfs.server.namenode.NameNode";

  private final String mainClass;
  private final int port;
  private final SiteSettings settings = new SiteSettings();
  private final List<String> options = new ArrayList<>();

  private Hadoop(Run run, Path directory, String mainClass, String up, int port) {
    super("hadoop", run, directory, up);
    this.mainClass = mainClass;
    this.port = port;
  }

  static Hadoop nameNode(Run run, Path directory) {
    var port = Ports.free(1).get(0);
    return new Hadoop(run, directory, NAME_NODE, "NameNode RPC up at", port);
  }

  /** A data node of this name node. */
  Hadoop dataNode(Path directory) {
    var mainClass = "hdfs.server.datanode.DataNode";
    return new Hadoop(run(), directory, mainClass, "successfully registered with NN", port);
  }

  static Hadoop journalNode(Run run, Path directory) {
    return new Hadoop(
        run, directory, "hdfs.qjournal.server.JournalNode", "IPC Server listener on", 0);
  }

  static Hadoop resourceManager(Run run, Path directory) {
    var mainClass = "yarn.server.resourcemanager.ResourceManager";
    return new Hadoop(run, directory, mainClass, "Transitioned to ", 0);
  }

  /** Adds settings, one {@code key=value} in each line. */
  Hadoop with(String lines) {
    settings.add(lines);
    return this;
  }

  /** Makes a name node the first of a pair, whose second one never starts. */
  Hadoop asOneOfAPair() {
    return with(
        """
        dfs.nameservices=planted
        dfs.ha.namenodes.planted=one,two
        dfs.ha.namenode.id=one
        dfs.namenode.rpc-address.planted.one=localhost:%s
        dfs.namenode.rpc-address.planted.two=localhost:%s
        dfs.namenode.http-address.planted.one=localhost:%s
        dfs.namenode.http-address.planted.two=localhost:%s
        dfs.namenode.shared.edits.dir=file://%s
        """
            .formatted(
                port,
                Ports.taken(),
                Ports.free(1).get(0),
                Ports.taken(),
                directory().resolve("PLANTED-shared")));
  }

  /** Makes a name node log in, and demand the same of its users. */
  Hadoop with(Kerberos kerberos) {
    options.add(kerberos.option());
    return with(
        """
        hadoop.security.authentication=KERBEROS
        dfs.block.access.token.enable=true
        dfs.namenode.keytab.file=%s
        dfs.namenode.kerberos.principal=%s
        dfs.web.authentication.kerberos.principal=%s
        """
            .formatted(kerberos.keytab(), Kerberos.PRINCIPAL, Kerberos.WEB_PRINCIPAL));
  }

  @Override
  public JavaCommand command() throws IOException {
    var configuration = directory().resolve("conf");
    for (var site : List.of("core-site", "hdfs-site", "yarn-site", "capacity-scheduler")) {
      configure("conf/" + site + ".xml", Map.of("port", port, "settings", settings.asXml()));
    }
    // The published jars lack the web pages, and a server does not start without their folders.
    for (var pages : List.of("hdfs", "datanode", "journal", "static")) {
      Files.createDirectories(configuration.resolve("webapps").resolve(pages));
    }
    var classPath = configuration + ":" + classPath();
    if (mainClass.equals(NAME_NODE)) {
      format(classPath);
    }
    return java(TO_FILE)
        .option(
            "-Xmx200m",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "--add-opens=java.base/java.lang=ALL-UNNAMED")
        .option("-Dlog4j.configuration=" + Resource.file("/logging/log4j.properties").toUri())
        .option(options.toArray(String[]::new))
        .main(classPath, "org.apache.hadoop." + mainClass);
  }

  private void format(String classPath) throws IOException {
    new JavaCommand(directory())
        .option(options.toArray(String[]::new))
        .option(options.toArray(String[]::new))
        .main(classPath, "org.apache.hadoop." + NAME_NODE, "-format", "-nonInteractive")
        .succeed();
  }

  /** The URL of the file system. */
  String url() {
    return "hdfs://localhost:" + port;
  }
}
