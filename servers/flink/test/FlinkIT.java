package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.Silence;
import dev.usagetelemetry.it.endpoint.Certificate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs an unmodified Apache Flink cluster from its distribution and from its published artifacts.
 */
class FlinkIT extends ServerTrial<Flink> {

  FlinkIT() {
    super("flink", "job-manager", 2, Flink::jobManager);
  }

  /** Always includes the version that starts by its own scripts. */
  @Override
  Path files(String version) throws IOException {
    return Flink.jars(version);
  }

  @Override
  List<Run> runs() throws IOException {
    return CondaPackage.FLINK.addTo(super.runs());
  }

  @Override
  void use(RunningServer<Flink> node) throws Exception {
    try (var worker =
        RunningServer.launch(node.server().taskManager(directory.resolve("worker")))) {
      worker.awaitRole("task-manager");
      node.awaitNext("{slots: {count: 1, freeCount: 1}}");
      try (var client = node.server().client()) {
        client.execute("run");
        node.awaitNext(
            "{slots: {count: 1, freeCount: 0}, jobs: {count: 1}, configuration: {clusterSize: 1}}");
        worker.awaitNext("{tasks: {localCount: 1}}");
        client.execute("cancel");
        node.awaitNext("{jobs: {count: 0}}");
      }
      worker.assertPromisesKept();
    }
  }

  @Test
  void the_script_of_its_command_line_says_and_returns_the_same() throws Exception {
    var version = CondaPackage.FLINK.version();
    Silence.in(directory)
        .assertSameAnswer("flink --version", version, server(Run.of(version), directory)::tool);
  }

  @Test
  void a_pair_of_job_managers_reports_what_flink_makes_of_older_keys() throws Exception {
    var zooKeeper = ZooKeeper.alone(Run.newest("zookeeper"), directory.resolve("zookeeper"));
    var pair =
        new String[] {
          "high-availability=ZooKeeper",
          "high-availability.zookeeper.quorum=" + zooKeeper.address(),
          "high-availability.storageDir=" + directory.resolve("PLANTED-shared").toUri()
        };
    var keys = Certificate.createIn(directory);
    var first =
        server(newest(), directory.resolve("first"))
            .with(pair)
            .with("state.backend=RocksDB", "jobmanager.scheduler=ADAPTIVE")
            .with("security.ssl.rest.enabled=TRUE", "security.ssl.rest.authentication-enabled=true")
            .with("security.ssl.internal.enabled=true")
            .with("security.ssl.keystore=" + keys, "security.ssl.truststore=" + keys);
    for (var password : List.of("keystore", "key", "truststore")) {
      first.with("security.ssl." + password + "-password=" + Certificate.PASSWORD);
    }
    try (var quorum = zooKeeper.command().start();
        var leader = RunningServer.start(first)) {
      zooKeeper.awaitUp(quorum);
      leader.awaitNext(
          """
          {cluster: {nodeState: 'Leader'},
           configuration: {highAvailability: true, insecure: false, authentication: true,
             internalTls: true, stateBackend: 'RocksDb', adaptiveScheduler: true}}
          """);
      // Without TLS, Flink ignores the demand for a certificate.
      assertReports(
          server(newest(), directory.resolve("second"))
              .with(pair)
              .with("state.backend.type=ForSt", "security.ssl.rest.authentication-enabled=true"),
          """
          {cluster: {nodeState: 'Candidate'},
           configuration: {insecure: true, authentication: false, stateBackend: 'ForSt'}}
          """);
      leader.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void a_reactive_application_has_the_adaptive_scheduler() throws Exception {
    assertReports(
        Flink.application(directory)
            .with("scheduler-mode=reactive", "high-availability.type=None")
            .with(
                "state.backend.type=org.apache.flink.runtime.state.hashmap.HashMapStateBackendFactory"),
        """
        {configuration: {deployment: 'Standalone', applicationMode: true, adaptiveScheduler: true,
          highAvailability: false, stateBackend: 'HashMap'}, jobs: {count: 1}}
        """);
  }
}
