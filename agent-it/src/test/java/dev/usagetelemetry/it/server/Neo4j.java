package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The community edition of Neo4j, with Bolt and HTTP. */
final class Neo4j extends LoggedServer {

  private final List<Integer> ports = Ports.free(2);

  Neo4j(Run run, Path directory) throws IOException {
    super(
        "neo4j",
        run.version().startsWith("5.") ? run.within(17, 21) : run.within(21, Integer.MAX_VALUE),
        directory,
        " Started.");
  }

  /** Runs a query as a user would. */
  void query(String cypher) throws IOException, InterruptedException {
    new HttpUser("http://127.0.0.1:" + ports.get(0))
        .send("POST", "/db/planted-database/query/v2", "{\"statement\":\"%s\"}".formatted(cypher));
  }

  @Override
  public JavaCommand command() throws IOException {
    configure("conf/neo4j.conf", Map.of("http", ports.get(0), "bolt", ports.get(1)));
    configure("conf/user-logs.xml", Map.of());
    return withStockOptions(new JavaCommand(directory()))
        .option("-Xmx400m")
        .main(
            classPath(),
            version().startsWith("5.")
                ? "org.neo4j.server.CommunityEntryPoint"
                : "org.neo4j.server.Neo4jCommunity",
            "--home-dir=" + directory(),
            "--config-dir=" + directory().resolve("conf"),
            "--console-mode");
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return super.tool(command, line)
        .variable("NEO4J_HOME", directory().toString())
        .variable("NEO4J_CONF", directory().resolve("conf").toString());
  }

  @Override
  public String log(JavaProcess process) {
    return read("logs/neo4j.log");
  }

  @Override
  public JavaCommand commandWithAgent(String settings) throws IOException {
    return super.commandWithAgent(OwnSwitch.ignoredIn(settings, id(), directory()));
  }
}
