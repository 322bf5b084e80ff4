package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Resource;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A HiveServer2 with its metastore in memory. */
final class Hive extends LoggedServer {

  private final int port = Ports.free(1).get(0);

  Hive(Run run, Path directory) {
    super("hive", run, directory, "Service:HiveServer2 is started");
  }

  @Override
  public JavaCommand command() throws IOException {
    var configuration = configure("conf/hive-site.xml", Map.of("port", port)).getParent();
    // Hive ignores other names, and would log to a file for all servers of this user.
    Files.copy(
        Resource.file("/servers/log4j2.properties"),
        configuration.resolve("hive-log4j2.properties"));
    var command = java(TO_FILE).option("-Xmx400m");
    return command.main(
        configuration + ":" + classPath(), "org.apache.hive.service.server.HiveServer2");
  }

  /** A session that runs statements. */
  ClientProgram client() throws IOException {
    return client("HiveClient", "jdbc:hive2://127.0.0.1:" + port + "/");
  }
}
