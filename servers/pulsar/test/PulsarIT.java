package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.Wait;
import org.junit.jupiter.api.Test;

/** A standalone Apache Pulsar, in its own network. */
class PulsarIT extends ServerTrial<Pulsar> {

  private static final String BROKER = "org.apache.pulsar.broker.";
  private static final String TOPIC = "/admin/v2/persistent/public/default/PLANTED-topic";

  PulsarIT() {
    super("pulsar", "standalone", 1, Pulsar::new);
  }

  @Override
  void use(RunningServer<Pulsar> node) throws Exception {
    try (var client = node.server().client()) {
      // Pulsar creates it a moment after it says that it is up.
      Wait.patiently("the default namespace")
          .untilAsserted(() -> client.execute("GET /admin/v2/namespaces/public/default"));
      client.execute("PUT " + TOPIC);
      client.execute("READ PLANTED-topic");
      client.execute("PUT " + TOPIC + "/compaction");
      Wait.patiently("the subscription of the compaction")
          .untilAsserted(
              () -> client.execute("GET " + TOPIC + "/subscription/__compaction/properties"));
      client.execute("PUT " + TOPIC + "/subscription/PLANTED-one");
      client.execute("PUT " + TOPIC + "/subscription/PLANTED-two");
      node.awaitNext(
          "{persistentSubscriptions: {count: 2, activeCount: 0}, topics: {persistentCount: 1}}");
      client.execute("CLOSE");
      client.execute("DELETE " + TOPIC + "/subscription/PLANTED-two");
      node.awaitNext("{persistentSubscriptions: {count: 1}}");
      client.execute("DELETE " + TOPIC + "?force=true");
      node.awaitNext("{topics: {count: 0}}");
    }
  }

  @Test
  void a_broker_reports_the_settings_that_are_not_its_defaults() throws Exception {
    assertReports(
        server(newest(), directory)
            .with("authenticationEnabled=TRUE", "authorizationEnabled=True")
            .with("authenticationProviders=" + BROKER + "authentication.AuthenticationProviderTls")
            // The broker is its own client, and has no certificate.
            .with("anonymousUserRole=PLANTED-role", "superUserRoles=PLANTED-role")
            .with("allowAutoTopicCreation=false", "allowAutoSubscriptionCreation=false")
            .with("brokerDeduplicationEnabled=true", "transactionCoordinatorEnabled=true")
            .with("webSocketServiceEnabled=true")
            .with("loadManagerClassName=" + BROKER + "loadbalance.impl.SimpleLoadManagerImpl"),
        """
        {configuration: {insecure: false, authentication: true, authorization: true,
           autoCreateTopics: false, autoCreateSubscriptions: false, deduplication: true,
           transactions: true, enableWebSocket: true, loadManager: 'Simple'}}
        """);
  }

  @Test
  void a_broker_that_the_extensible_load_manager_elects_leads_and_a_further_port_has_tls()
      throws Exception {
    Certificate.export(Certificate.createIn(directory));
    var manager = BROKER + "loadbalance.extensions.ExtensibleLoadManagerImpl";
    assertReports(
        server(newest(), directory)
            .with("loadManagerClassName=" + manager)
            .with("bindAddresses=PLANTED:pulsar+ssl://127.0.0.1:6651")
            .with("tlsKeyFilePath=" + directory.resolve("key.pem"))
            .with("tlsCertificateFilePath=" + directory.resolve("authority.pem")),
        """
        {cluster: {leaderId: '<same as /cluster/nodeId>', nodeState: 'Leader'},
         configuration: {insecure: false, loadManager: 'Extensible'}}
        """);
  }
}
