package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.ServerFolder;
import dev.usagetelemetry.it.process.ClientProgram;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example profile for Neo4j, beside Neo4j's own usage report. */
class Neo4jExampleIT {

  private static final String VERSION = "2026.08.1";

  private static final List<String> QUERIES =
      List.of(
          "CREATE INDEX PLANTED_range FOR (n:PLANTED_a) ON (n.PLANTED_name)",
          "CREATE FULLTEXT INDEX PLANTED_text FOR (n:PLANTED_a) ON EACH [n.text]",
          "CREATE CONSTRAINT PLANTED_key FOR (n:PLANTED_a) REQUIRE n.id IS UNIQUE",
          "UNWIND range(1, 300) AS i CREATE (:PLANTED_a {id: i})-[:PLANTED_to]->(:PLANTED_b)",
          "LOAD CSV FROM 'file:///PLANTED.csv' AS row CREATE (:PLANTED_c)",
          "LOAD CSV FROM 'file:///PLANTED.csv' AS row CALL () { CREATE (:PLANTED_d) } IN TRANSACTIONS",
          "CALL db.awaitIndexes()");

  @TempDir Path directory;

  @Test
  void the_example_passes_check() throws Exception {
    VendorServer.assertPassesCheck("neo4j", classPath(), directory);
  }

  @Test
  void our_messages_say_what_its_own_report_says() throws Exception {
    var jdk = Run.of(VERSION).within(21, Integer.MAX_VALUE).jdk();
    var ports = Ports.free(2);
    var conf = VendorServer.configure(directory.resolve("conf/neo4j.conf"), ports).getParent();
    Files.copy(new ServerFolder("neo4j").config("user-logs.xml"), conf.resolve("user-logs.xml"));
    Files.writeString(
        Files.createDirectories(directory.resolve("import")).resolve("PLANTED.csv"), "1\n2\n");
    var classes =
        ClientSources.compile(
            jdk, classPath(), "vendors/Neo4jWithReport.java", directory.resolve("classes"));
    var command =
        new JavaCommand(directory)
            .on(jdk)
            .option("-Xmx400m", "@" + new ServerFolder("neo4j").config("jvm.options"))
            .variable("NEO4J_UDC_PACKAGING", "k8s")
            .main(
                classes + File.pathSeparator + classPath(),
                "Neo4jWithReport",
                "--home-dir=" + directory,
                "--config-dir=" + conf,
                "--console-mode");
    try (var server = new VendorServer("neo4j", command, directory)) {
      server.await("the server is up");
      try (var user =
          ClientProgram.start(
              new JavaCommand(directory).on(jdk),
              classPath(),
              "vendors/BoltUser.java",
              "bolt://127.0.0.1:" + ports.get(1))) {
        for (var query : QUERIES) {
          user.execute(query);
        }
      }
      server
          .compare()
          .pseudonym("uuid", "/database/firstEpochId")
          .same("version", "/version")
          .named("edition", "/configuration/edition")
          .named("packaging", "/configuration/packaging")
          .same("clusterSize", "/configuration/clusterSize")
          .same("numberOfProcessors", "/environment/coreCount")
          .same("totalMemory", "/environment/totalMemory")
          .same("totalHeap", "/environment/maxHeap")
          .same("databaseCount", "/graph/databaseCount")
          .same("nodes", "/graph/nodeCount")
          .same("relationships", "/graph/relationshipCount")
          .same("labels", "/graph/labelCount")
          .same("storeSize", "/store/size")
          .same("indexes", "/graph/indexCount")
          .same("constraints", "/graph/constraintCount")
          .tallied("format_aligned", "/formats", "Aligned")
          .same("loadCsv", "/imports/csvCount")
          .same("loadCsvCallInTransactions", "/imports/batchedCsvCount")
          .same("loadCsvCallInConcurrentTransactions", "/imports/concurrentCsvCount")
          .assertMatch(19, 17);
      server.assertOnlyTheAgentHasSent();
    }
  }

  static String classPath() throws IOException {
    return ServerFiles.of("neo4j", VERSION) + "/*";
  }
}
