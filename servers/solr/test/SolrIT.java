package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs unmodified Apache Solr from its published artifacts. */
class SolrIT extends ServerTrial<Solr> {

  SolrIT() {
    super("solr", "alone", 2, Solr::standalone);
  }

  @Override
  void use(RunningServer<Solr> node) throws Exception {
    var server = node.server();
    server.prepareCore("PLANTED-core");
    server.user().send("GET", "/cores?action=CREATE&name=PLANTED-core");
    node.awaitNext("{cores: {count: 1, loadedCount: 1}}");
    server.user().send("GET", "/cores?action=UNLOAD&core=PLANTED-core");
    node.awaitNext("{cores: {count: 0}}");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void a_cloud_reports_as_solr_and_not_as_the_zookeeper_in_it(Run run) throws Exception {
    try (var cloud = Cluster.startAfterFirst(Solr.cloud(run, directory))) {
      var first = cloud.node(0);
      var second = cloud.node(1);
      first.awaitRole("leader");
      second.awaitRole("follower");

      var user = second.server().user();
      user.send(
          "GET",
          "/collections?action=CREATE&name=PLANTED-a&numShards=2&replicationFactor=2"
              + "&collection.configName=PLANTED-config");
      user.send("GET", "/collections?action=CREATEALIAS&name=PLANTED-b&collections=PLANTED-a");
      cloud.awaitAll("{collections: {count: 1, aliasCount: 1}, cores: {loadedCount: 2}}");
      user.send("GET", "/collections?action=DELETEALIAS&name=PLANTED-b");
      user.send("GET", "/collections?action=DELETE&name=PLANTED-a");
      cloud.awaitAll("{collections: {count: 0, aliasCount: 0}, cores: {count: 0}}");

      var name = second.server().nodeName();
      user.send("GET", "/collections?action=ADDROLE&role=overseer&node=" + name);
      second.awaitNext("{cluster: {nodeState: 'Leader'}}");
      cloud.awaitLeader();

      second.assertPromisesKept();
      second.process().kill();
      first.awaitNext(
          """
          {configuration: {clusterSize: 1}, gossip: '<members Leader>',
           cluster: {nodeState: 'Leader'}}
          """);
      first.assertPromisesKeptToTheEnd();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"jetty-ssl.xml", "jetty-optional-ssl.xml"})
  void tls_alone_makes_it_secure(String file) throws Exception {
    assertReports(
        server(newest(), directory).withTls(file),
        "{configuration: {insecure: false, authentication: false}}");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void requests_need_no_authentication_if_it_admits_unknown_users(Run run) throws Exception {
    try (var node = RunningServer.start(server(run, directory).withUsersAndGuests())) {
      node.server().user().send("GET", "/cores");
      node.awaitNext("{configuration: {insecure: false, authentication: false}}");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void with_users_permissions_and_an_audit_log_it_says_so() throws Exception {
    assertReports(
        server(newest(), directory).withSecurity().with("solr.max.booleanClauses=77"),
        """
        {configuration: {insecure: false, authentication: true, authorization: true, auditLog: true,
          maxBooleanClauses: 77}}
        """);
  }

  @Test
  void a_cloud_reports_distributed_updates_and_a_port_for_tls_is_no_tls() throws Exception {
    assertReports(
        Solr.cloud(newest(), directory)
            .get(0)
            .with("distributedClusterStateUpdates=TRUE", "solr.jetty.https.port=8983"),
        "{configuration: {distributedStateUpdates: true, insecure: true}}");
  }
}
