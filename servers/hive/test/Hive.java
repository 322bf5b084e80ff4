package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A HiveServer2 with its metastore in memory, or a metastore with a process of its own. */
final class Hive extends LoggedServer {

  private final int port = Ports.free(1).get(0);
  private final String mainClass;
  private final SiteSettings settings = new SiteSettings();

  private Hive(Run run, Path directory, String mainClass, String up) {
    super("hive", run, directory, up);
    this.mainClass = mainClass;
  }

  static Hive server(Run run, Path directory) {
    var mainClass = "org.apache.hive.service.server.HiveServer2";
    return new Hive(run, directory, mainClass, "Service:HiveServer2 is started");
  }

  static Hive metastore(Run run, Path directory) {
    var mainClass = "org.apache.hadoop.hive.metastore.HiveMetaStore";
    return new Hive(run, directory, mainClass, "Started the new metaserver");
  }

  /** Adds settings, one {@code key=value} in each line. */
  Hive with(String lines) {
    settings.add(lines);
    return this;
  }

  /** The URI of a metastore. */
  String uri() {
    return "thrift://127.0.0.1:" + port;
  }

  @Override
  public JavaCommand command() throws IOException {
    var configuration =
        configure("conf/hive-site.xml", Map.of("port", port, "settings", settings.asXml()))
            .getParent();
    // Hive ignores other names, and would log to a file for all servers of this user.
    for (var name : List.of("hive-log4j2.properties", "metastore-log4j2.properties")) {
      Files.copy(Resource.file("/logging/log4j2.properties"), configuration.resolve(name));
    }
    return java(TO_FILE).option("-Xmx400m").main(configuration + ":" + classPath(), mainClass);
  }

  /** A session that runs statements. */
  ClientProgram client() throws IOException {
    return client("HiveClient", "jdbc:hive2://127.0.0.1:" + port + "/");
  }
}
