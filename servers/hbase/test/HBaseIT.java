package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs unmodified Apache HBase from its published artifacts. */
class HBaseIT extends ServerTrial<HBase> {

  HBaseIT() {
    super("hbase", "standalone", 3, HBase::standalone);
  }

  @Override
  void use(RunningServer<HBase> node) throws Exception {
    try (var client = node.server().client()) {
      client.execute("create PLANTED-a");
      client.execute("create PLANTED-b");
      node.awaitNext(
          """
          {tables: {count: 2}, regions: {localCount: '<same as /regions/count>'},
           connections: {rpcCount: '<positive>'}}
          """);
      client.execute("drop PLANTED-a");
      client.execute("drop PLANTED-b");
      node.awaitNext("{tables: {count: 0}}");
    }
    becomesAClusterAndLosesAServer(node);
  }

  private void becomesAClusterAndLosesAServer(RunningServer<HBase> master) throws Exception {
    var server = master.server();
    try (var backup = RunningServer.launch(server.backupMaster(directory.resolve("backup")));
        var regions = RunningServer.launch(server.regionServer(directory.resolve("regions")))) {
      var waiting = backup.awaitRole("backup-master");
      var serving = regions.awaitRole("region-server");
      var leader = master.awaitRole("master");
      for (var other : List.of(waiting, serving)) {
        assertThat(other.at("/cluster/leaderId")).isEqualTo(leader.at("/cluster/nodeId"));
        assertThat(other.at("/database")).isEqualTo(leader.at("/database"));
      }

      regions.assertPromisesKept();
      regions.process().kill();
      master.awaitNext("{configuration: {clusterSize: 1}, gossip: '<members Alive Dead>'}");
      backup.assertPromisesKept();
    }
  }

  @Test
  void with_kerberos_permissions_and_a_bucket_cache_it_says_so() throws Exception {
    try (var kerberos = new Kerberos(directory.resolve("kerberos"))) {
      assertReports(
          server(newest(), directory)
              .with(kerberos)
              .with(
                  """
                  hbase.security.authorization=TRUE
                  hbase.coprocessor.master.classes=org.apache.hadoop.hbase.security.access.AccessController
                  hbase.coprocessor.region.classes=org.apache.hadoop.hbase.security.access.AccessController
                  hbase.bucketcache.ioengine=offheap
                  hbase.bucketcache.size=64
                  """),
          """
          {configuration: {insecure: false, authentication: true, authorization: true,
            rpcTls: false, blockCache: 'HeapAndBucket'}}
          """);
    }
  }

  @Test
  void with_tls_on_hdfs_it_says_so_and_authorization_needs_its_coprocessor() throws Exception {
    var keys = Certificate.createIn(directory);
    Certificate.export(keys);
    var hdfs = Hadoop.nameNode(Run.newest("hadoop"), directory.resolve("name-node"));
    var dataNode = hdfs.dataNode(directory.resolve("data-node"));
    try (var names = hdfs.command().start();
        var data = dataNode.command().start()) {
      hdfs.awaitUp(names);
      dataNode.awaitUp(data);
      assertReports(
          server(newest(), directory.resolve("hbase"))
              .with(
                  """
                  fs.defaultFS=%s
                  dfs.replication=1
                  hbase.rootdir=/PLANTED-hbase
                  hbase.wal.provider=filesystem
                  hbase.server.netty.tls.enabled=true
                  hbase.client.netty.tls.enabled=true
                  hbase.server.netty.tls.client.auth.mode=NONE
                  hbase.client.netty.tls.verify.server.hostname=false
                  hbase.rpc.tls.keystore.location=%2$s
                  hbase.rpc.tls.keystore.password=%3$s
                  hbase.rpc.tls.truststore.location=%4$s
                  hbase.security.authorization=true
                  hfile.block.cache.policy=adaptivelru
                  """
                      .formatted(
                          hdfs.url(),
                          keys,
                          Certificate.PASSWORD,
                          keys.resolveSibling("authority.pem"))),
          """
          {configuration: {clusterSize: 1, insecure: false, authentication: false,
            authorization: false, rpcTls: true, fileSystem: 'Hdfs', blockCache: 'Heap'}}
          """);
    }
  }
}
