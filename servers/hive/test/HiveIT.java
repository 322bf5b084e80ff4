package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import org.junit.jupiter.api.Test;

/** Runs an unmodified HiveServer2 from its published artifacts. */
class HiveIT extends ServerTrial<Hive> {

  HiveIT() {
    super("hive", "alone", 1, Hive::server);
  }

  @Override
  void use(RunningServer<Hive> node) throws Exception {
    try (var client = node.server().client()) {
      client.execute("CREATE TABLE PLANTED_table (id INT)");
      client.execute("SHOW TABLES");
      node.awaitNext("{sessions: {count: 1}, operations: {count: 1}}");
    }
  }

  @Test
  void a_pair_with_a_remote_metastore_reports_who_leads_and_how_each_is_set_up() throws Exception {
    var zooKeeper = ZooKeeper.alone(Run.newest("zookeeper"), directory.resolve("zookeeper"));
    var metastore = Hive.metastore(newest(), directory.resolve("metastore"));
    // The poll for events would share a connection with another thread, and fail some starts.
    var pair =
        """
        hive.server2.support.dynamic.service.discovery=true
        hive.server2.active.passive.ha.enable=true
        hive.zookeeper.quorum=%s
        hive.notification.event.poll.interval=0
        """
            .formatted(zooKeeper.address());
    try (var quorum = zooKeeper.command().start();
        var tables = metastore.command().start()) {
      zooKeeper.awaitUp(quorum);
      metastore.awaitUp(tables);
      var first =
          server(newest(), directory.resolve("first"))
              .with(pair)
              .with("metastore.thrift.uris=" + metastore.uri())
              .with(
                  """
                  hive.server2.authentication=ldap
                  hive.server2.transport.mode=HTTP
                  hive.execution.engine=tez
                  hive.execution.mode=LLAP
                  hive.support.concurrency=true
                  hive.txn.manager=org.apache.hadoop.hive.ql.lockmgr.DbTxnManager
                  """);
      try (var leader = RunningServer.start(first)) {
        leader.awaitNext(
            """
            {cluster: {nodeState: 'Leader'},
             configuration: {insecure: false, authentication: true, tls: false, http: true,
               engine: 'Tez', llap: true, transactions: true, remoteMetastore: true}}
            """);
        assertReports(
            server(newest(), directory.resolve("second"))
                .with(pair)
                .with("hive.metastore.uris=" + metastore.uri())
                .with(
                    """
                    hive.server2.authentication=nosasl
                    hive.server2.use.SSL=TRUE
                    hive.server2.keystore.path=%s
                    hive.server2.keystore.password=%s
                    hive.execution.mode=llap
                    """
                        .formatted(Certificate.createIn(directory), Certificate.PASSWORD)),
            """
            {cluster: {nodeState: 'Candidate'},
             configuration: {insecure: false, authentication: false, tls: true, llap: false,
               remoteMetastore: true}}
            """);
        leader.assertNothingLeftOutOrLeaked();
      }
    }
  }

  @Test
  void settings_that_hive_ignores_are_not_reported() throws Exception {
    assertReports(
        server(newest(), directory)
            .with(
                """
                hive.server2.active.passive.ha.enable=true
                hive.server2.authentication=none
                hive.execution.engine=TEZ
                """),
        "{cluster: {nodeState: 'Single'}, configuration: {insecure: true, engine: 'MapReduce'}}");
  }
}
