package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** H2's TCP server, together with its server for PostgreSQL's protocol. */
final class H2 extends LoggedServer {

  private final List<Integer> ports = Ports.free(2);

  H2(Run run, Path directory) {
    super("h2", run, directory, "PG server running");
  }

  /** The URL of a database that is created when the first client connects. */
  String url(String database) {
    return "jdbc:h2:tcp://127.0.0.1:" + ports.get(0) + "/./" + database;
  }

  @Override
  public JavaCommand command() throws IOException {
    var data = Files.createDirectories(directory().resolve("PLANTED-data"));
    return java()
        .option("-Xmx96m", "-Dh2.bindAddress=127.0.0.1")
        .main(classPath(), "org.h2.tools.Server", "-ifNotExists")
        .argument("-tcp", "-tcpPort", ports.get(0).toString())
        .argument("-pg", "-pgPort", ports.get(1).toString())
        .argument("-baseDir", data.toString());
  }
}
