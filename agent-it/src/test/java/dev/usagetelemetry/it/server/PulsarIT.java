package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.process.Wait;

/** A standalone Apache Pulsar, in its own network. */
class PulsarIT extends ServerTrial<Pulsar> {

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
      client.execute("PUT " + TOPIC + "/subscription/PLANTED-one");
      client.execute("PUT " + TOPIC + "/subscription/PLANTED-two");
      node.awaitNext(
          "{persistentSubscriptions: {count: 2, activeCount: 0}, topics: {persistentCount: 1}}");
      client.execute("DELETE " + TOPIC + "/subscription/PLANTED-two");
      node.awaitNext("{persistentSubscriptions: {count: 1}}");
      client.execute("DELETE " + TOPIC + "?force=true");
      node.awaitNext("{topics: {count: 0}}");
    }
  }
}
