package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.Silence;
import dev.usagetelemetry.it.endpoint.Certificate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs an unmodified standalone Apache Spark cluster from its distribution and from its published
 * artifacts.
 */
class SparkIT extends ServerTrial<Spark> {

  SparkIT() {
    super("spark", "master", 3, Spark::master);
  }

  /** Always includes the version that starts by its own scripts. */
  @Override
  Path files(String version) throws IOException {
    return Spark.jars(version);
  }

  @Override
  List<Run> runs() throws IOException {
    return CondaPackage.SPARK.addTo(super.runs());
  }

  @Override
  void use(RunningServer<Spark> node) throws Exception {
    try (var worker = RunningServer.launch(node.server().worker(directory.resolve("worker")))) {
      worker.awaitRole("worker");
      try (var driver =
          RunningServer.launch(node.server().application(directory.resolve("driver")))) {
        driver.awaitUp();
        driver.awaitRole("driver");
        node.awaitNext("{applications: {count: 1}, configuration: {clusterSize: 1}}");
        worker.awaitNext("{executors: {localCount: 1}}");
        driver.assertPromisesKept();
      }
      node.awaitNext("{applications: {count: 0}}");
      worker.assertPromisesKept();
    }
    node.awaitNext("{configuration: {clusterSize: 0}}");
  }

  @Test
  void the_script_that_submits_says_and_returns_the_same() throws Exception {
    var version = CondaPackage.SPARK.version();
    Silence.in(directory)
        .assertSameAnswer(
            "spark-submit --version", version, server(Run.of(version), directory)::tool);
  }

  @Test
  void a_pair_of_masters_reports_who_leads_and_how_each_is_protected() throws Exception {
    var zooKeeper = ZooKeeper.alone(Run.newest("zookeeper"), directory.resolve("zookeeper"));
    var pair =
        new String[] {
          "spark.deploy.recoveryMode=ZOOKEEPER",
          "spark.deploy.zookeeper.url=" + zooKeeper.address(),
          "spark.master.rest.enabled=false"
        };
    var first =
        server(newest(), directory.resolve("first"))
            .with(pair)
            .with("spark.authenticate=TRUE", "spark.authenticate.secret=PLANTED-secret")
            .with("spark.authenticate.enableSaslEncryption=true");
    try (var quorum = zooKeeper.command().start();
        var leader = RunningServer.start(first)) {
      zooKeeper.awaitUp(quorum);
      leader.awaitNext(
          """
          {cluster: {nodeState: 'Leader'}, configuration: {masterRecovery: true, insecure: false,
            authentication: true, encryption: true}}
          """);
      assertReports(
          server(newest(), directory.resolve("second"))
              .with(pair)
              .with("spark.ssl.rpc.enabled=true")
              .with("spark.ssl.rpc.keyStore=" + Certificate.createIn(directory))
              .with("spark.ssl.rpc.keyStorePassword=" + Certificate.PASSWORD),
          """
          {cluster: {nodeState: 'Candidate'},
           configuration: {insecure: false, authentication: false, encryption: true}}
          """);
      leader.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void a_local_application_logs_its_events_and_ignores_what_needs_a_cluster() throws Exception {
    assertReports(
        Spark.application(newest(), directory, "local")
            .with("spark.eventLog.enabled=true", "spark.eventLog.dir=" + directory)
            .with("spark.dynamicAllocation.enabled=true"),
        "{configuration: {clusterManager: 'Local', eventLog: true, dynamicAllocation: false}}");
  }

  @Test
  void an_application_allocates_dynamically_on_a_master_that_ignores_two_of_its_settings()
      throws Exception {
    // It knows no such mode, and encrypts only with authentication.
    var server =
        server(newest(), directory)
            .with("spark.deploy.recoveryMode=none", "spark.network.crypto.enabled=true");
    try (var master = RunningServer.start(server);
        var driver =
            RunningServer.launch(
                server
                    .application(directory.resolve("driver"))
                    .with("spark.dynamicAllocation.enabled=true"))) {
      master.awaitNext("{configuration: {masterRecovery: false, encryption: false}}");
      driver.awaitNext("{configuration: {dynamicAllocation: true}}");
    }
  }
}
