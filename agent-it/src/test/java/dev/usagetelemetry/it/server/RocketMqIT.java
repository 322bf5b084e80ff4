package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.assertion.AgentPromises;
import dev.usagetelemetry.it.assertion.WarningsOnly;
import dev.usagetelemetry.it.cost.Footprint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A name server and a broker of Apache RocketMQ, in their own network. */
class RocketMqIT extends ServerTrial<RocketMq.NameServer> {

  RocketMqIT() {
    super("rocketmq", "name-server", 1, RocketMq.NameServer::new);
  }

  @Override
  void use(RunningServer<RocketMq.NameServer> names) throws Exception {
    var server = new RocketMq.Broker(names.server(), directory.resolve("broker"));
    try (var broker = RunningServer.start(server);
        var client = server.client()) {
      broker.awaitRole("broker");
      names.awaitNext("{routes: {brokerCount: 1, clusterCount: 1}}");
      client.execute("send PLANTED-topic");
      client.execute("subscribe PLANTED-topic PLANTED-group");
      broker.awaitNext(
          """
          {persistentSubscriptions: {count: 1, onlineCount: 1}, topics: {count: 1},
           producers: {groupCount: '<positive>'}}
          """);
      client.execute("leave PLANTED-group");
      broker.awaitNext("{persistentSubscriptions: {onlineCount: 0}}");
      client.execute("drop PLANTED-group");
      broker.awaitNext("{persistentSubscriptions: {count: 0}}");
      broker.assertPromisesKeptToTheEnd();
    }
  }

  /** Measures a broker, which does the work. */
  @Override
  @Test
  @Tag("footprint")
  void what_the_agent_adds() throws Exception {
    var names = server(newest(), directory);
    try (var process = names.start("");
        var broker = RunningServer.start(new RocketMq.Broker(names, directory.resolve("broker")))) {
      broker.receiver().awaitAny();
      AgentPromises.assertEndsCleanly(broker.process());
      Footprint.measure(
          new RocketMq.Broker(names, directory.resolve("empty")),
          new RocketMq.Broker(names, directory.resolve("ours")),
          2);
      assertThat(process.isAlive()).isTrue();
    }
  }

  @Test
  void with_warnings_only_it_is_shown_on_standard_error_or_not_sent() throws Exception {
    WarningsOnly.assertShownOrNotSent(directory, server(newest(), directory).loggingWarningsOnly());
  }
}
