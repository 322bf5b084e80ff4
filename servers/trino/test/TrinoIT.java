package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.Ports;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** A coordinator and a worker of Trino, on JDK 25. */
class TrinoIT extends ServerTrial<Trino> {

  TrinoIT() {
    super("trino", "coordinator", 2, Trino::coordinator);
  }

  @Override
  void use(RunningServer<Trino> node) throws Exception {
    var coordinator = node.server();
    coordinator.run("CREATE TABLE planted_catalog.default.planted_table (id INTEGER)");
    node.awaitNext("{queries: {submittedCount: 1}}");
    try (var worker = RunningServer.start(coordinator.worker(directory.resolve("worker")))) {
      worker.awaitRole("worker");
      node.awaitNext("{configuration: {clusterSize: 2}, gossip: '<members Leader Follower>'}");
      worker.assertPromisesKept();
      // Up to 476, the gossip has only the active nodes.
      if (Integer.parseInt(coordinator.version()) > 476) {
        leavesStepByStep(worker, node);
      }
    }
    node.awaitNext("{configuration: {clusterSize: 1}}");
  }

  private static void leavesStepByStep(
      RunningServer<Trino> worker, RunningServer<Trino> coordinator) throws Exception {
    worker.server().enter("DRAINING");
    worker.awaitNext("{cluster: {nodeState: 'Leaving'}}");
    coordinator.awaitNext("{gossip: '<members Leader Leaving>'}");
    worker.server().enter("SHUTTING_DOWN");
    worker.awaitNext("{cluster: {nodeState: 'ShuttingDown'}}");
    coordinator.awaitNext("{gossip: '<members Leader ShuttingDown>'}");
    worker.process().kill();
    coordinator.awaitNext("{gossip: '<members Leader Dead>'}");
  }

  @Test
  void with_tls_it_is_secure_and_dynamic_catalogs_come_and_go() throws Exception {
    var coordinator =
        server(newest(), directory)
            .with(
                "catalog.management=dynamic",
                "http-server.https.enabled=true",
                "http-server.https.port=" + Ports.free(1).get(0),
                "http-server.https.keystore.path=" + Certificate.createIn(directory),
                "http-server.https.keystore.key=" + Certificate.PASSWORD);
    try (var node = RunningServer.start(coordinator)) {
      coordinator.run("CREATE CATALOG planted_other USING memory");
      node.awaitNext(
          "{configuration: {insecure: false, dynamicCatalogs: true}, catalogs: {count: 3}}");
      coordinator.run("DROP CATALOG planted_other");
      node.awaitNext("{catalogs: {count: 2}}");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void a_worker_with_optional_authentication_behind_a_proxy_is_secure_without_tls()
      throws Exception {
    var key = Files.writeString(directory.resolve("key"), "UExBTlRFRC1rZXk".repeat(4));
    assertReports(
        server(newest(), directory)
            .worker(directory.resolve("worker"))
            .with(
                "catalog.management=DYNAMIC",
                "http-server.process-forwarded=true",
                "http-server.authentication.type=JWT",
                "http-server.authentication.allow-insecure-over-http=true",
                "http-server.authentication.jwt.key-file=" + key,
                "internal-communication.shared-secret=PLANTED-secret"),
        "{configuration: {coordinator: false, insecure: false, dynamicCatalogs: true}}");
  }
}
