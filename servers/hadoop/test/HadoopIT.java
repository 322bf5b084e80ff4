package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.assertion.Messages;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.process.AgentTool;
import org.junit.jupiter.api.Test;

/** Runs unmodified Apache Hadoop from its published artifacts. */
class HadoopIT extends ServerTrial<Hadoop> {

  private static final String SCHEDULER =
      "yarn.resourcemanager.scheduler.class=org.apache.hadoop.yarn.server.resourcemanager.scheduler.";

  HadoopIT() {
    super("hadoop", "name-node", 2, Hadoop::nameNode);
  }

  @Override
  void use(RunningServer<Hadoop> node) throws Exception {
    try (var data = RunningServer.launch(node.server().dataNode(directory.resolve("data-node")));
        var client = node.server().client("HadoopClient", node.server().url())) {
      data.awaitRole("data-node");
      client.execute("write /PLANTED-a");
      client.execute("write /PLANTED-b");
      var used =
          node.awaitNext(
              "{blocks: {count: 2}, files: {count: 3}, configuration: {clusterSize: 1}}");
      // Until it has registered, a data node has pseudonyms of its own.
      var registered = data.lastMessage();
      assertThat(registered.at("/database")).isEqualTo(used.at("/database"));
      assertThat(Messages.keys(used.at("/gossip")))
          .containsExactly(registered.at("/cluster/nodeId").asString());

      client.execute("delete /PLANTED-a");
      node.awaitNext("{files: {count: 2}}");
      data.assertPromisesKept();
      node.awaitNext("{gossip: '<members Alive>'}");
      data.process().kill();
      node.awaitNext("{configuration: {clusterSize: 0}, gossip: '<members Dead>'}");
    }
  }

  /** No hook knows this process, and it starts a Jetty. */
  @Test
  void a_journal_node_does_not_report_as_its_web_server() throws Exception {
    try (var node = RunningServer.start(Hadoop.journalNode(newest(), directory))) {
      var status = AgentTool.in(directory).run("status", node.process().pidOfJvm());
      var log = node.server().log(node.process());

      assertThat(log).contains("jetty-", "Started");
      assertThat(status.out()).contains("has seen no server that matches a profile");
      assertThat(OurLines.in(log + node.process().console())).isEmpty();
      assertThat(node.receiver().bodies()).isEmpty();
    }
  }

  @Test
  void a_resource_manager_reports_in_its_role() throws Exception {
    try (var manager = RunningServer.launch(Hadoop.resourceManager(newest(), directory))) {
      manager.awaitRole("resource-manager");
      manager.assertPromisesKept();
    }
  }

  @Test
  void a_standby_name_node_with_kerberos_is_secure_and_encrypts_blocks_with_sasl()
      throws Exception {
    try (var kerberos = new Kerberos(directory.resolve("kerberos"))) {
      assertReports(
          server(newest(), directory)
              .asOneOfAPair()
              .with(kerberos)
              .with("dfs.data.transfer.protection=Privacy"),
          """
          {cluster: {nodeState: 'Candidate'},
           configuration: {highAvailability: true, insecure: false, encryptDataTransfer: true}}
          """);
    }
  }

  @Test
  void it_cannot_know_whether_blocks_are_encrypted_if_each_client_chooses() throws Exception {
    try (var kerberos = new Kerberos(directory.resolve("kerberos"));
        var node =
            RunningServer.start(
                server(newest(), directory)
                    .asOneOfAPair()
                    .with(kerberos)
                    .with("dfs.data.transfer.protection=privacy,authentication"))) {
      var message = node.awaitNext("{configuration: {insecure: false}}");
      assertThat(message.get("configuration").propertyNames())
          .doesNotContain("encryptDataTransfer");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void an_observer_is_a_read_only_replica() throws Exception {
    assertReports(
        server(newest(), directory)
            .asOneOfAPair()
            .with("dfs.namenode.observer.enabled=true")
            .with("dfs.encrypt.data.transfer=TRUE"),
        """
        {cluster: {nodeState: 'ReadOnlyReplica'},
         configuration: {insecure: true, encryptDataTransfer: true}}
        """);
  }

  @Test
  void a_standby_resource_manager_with_the_fair_scheduler_says_so() throws Exception {
    assertReports(
        Hadoop.resourceManager(newest(), directory)
            .with(SCHEDULER + "fair.FairScheduler")
            .with(
                """
                yarn.resourcemanager.ha.enabled=true
                yarn.resourcemanager.ha.automatic-failover.enabled=false
                yarn.resourcemanager.ha.rm-ids=one,two
                yarn.resourcemanager.ha.id=one
                yarn.resourcemanager.hostname.one=localhost
                yarn.resourcemanager.hostname.two=localhost
                yarn.resourcemanager.admin.address.one=localhost:0
                yarn.resourcemanager.webapp.address.one=localhost:0
                """),
        """
        {cluster: {nodeState: 'Candidate'},
         configuration: {highAvailability: true, scheduler: 'Fair'}}
        """);
  }

  @Test
  void a_resource_manager_with_the_fifo_scheduler_says_so() throws Exception {
    assertReports(
        Hadoop.resourceManager(newest(), directory).with(SCHEDULER + "fifo.FifoScheduler"),
        "{configuration: {scheduler: 'Fifo'}}");
  }
}
