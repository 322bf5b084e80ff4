package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.assertion.ExpectedMessage;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;
import tools.jackson.databind.JsonNode;

/** Servers that know each other, or some of them. */
record Cluster<S extends RealServer>(List<RunningServer<S>> nodes) implements AutoCloseable {

  /** Starts all at once; returns when all are up. */
  static <S extends RealServer> Cluster<S> start(List<S> servers) throws IOException {
    return new Cluster<S>(new ArrayList<>()).with(servers);
  }

  /** Starts the first, and the others when it is up. */
  static <S extends RealServer> Cluster<S> startAfterFirst(List<S> servers) throws IOException {
    return start(servers.subList(0, 1)).with(servers.subList(1, servers.size()));
  }

  private Cluster<S> with(List<S> servers) throws IOException {
    try {
      for (var server : servers) {
        nodes.add(RunningServer.launch(server));
      }
      nodes.forEach(RunningServer::awaitUp);
      return this;
    } catch (Throwable neverUp) {
      close();
      throw neverUp;
    }
  }

  RunningServer<S> node(int index) {
    return nodes.get(index);
  }

  /** The first node that reports this state. */
  RunningServer<S> withState(String state) {
    return nodes.stream().filter(node -> node.state().equals(state)).findFirst().orElseThrow();
  }

  /** All nodes except one. */
  Cluster<S> without(RunningServer<S> one) {
    return new Cluster<>(nodes.stream().filter(node -> !node.equals(one)).toList());
  }

  /**
   * Waits until the last messages of all nodes have some values at the same time.
   *
   * @param part as for {@link ExpectedMessage#part}
   */
  void awaitAll(String part) {
    awaitAll(part, ExpectedMessage.part(part)::matches);
  }

  /** Waits until the last messages of all nodes meet a condition at the same time. */
  void awaitAll(String what, Predicate<JsonNode> holds) {
    try {
      Wait.until(what, () -> nodes.stream().map(RunningServer::lastMessage).allMatch(holds));
    } catch (ConditionTimeoutException never) {
      throw new AssertionError(
          what + ": " + nodes.stream().map(RunningServer::lastMessage).toList(), never);
    }
  }

  /**
   * Waits until one node leads and the others follow.
   *
   * @return the leader
   */
  RunningServer<S> awaitLeader() {
    var states = states();
    Wait.until(
        states.toString(),
        () -> nodes.stream().map(RunningServer::state).sorted().toList().equals(states));
    return withState("Leader");
  }

  /** In the order of the alphabet. */
  private List<String> states() {
    var states = new ArrayList<>(Collections.nCopies(nodes.size() - 1, "Follower"));
    states.add("Leader");
    return states;
  }

  /**
   * Waits until each node reports in its role, and checks that all agree on the cluster.
   *
   * @return the leader
   */
  RunningServer<S> awaitAgreement() throws IOException {
    awaitAll("{gossip: '<members %s>'}".formatted(String.join(" ", states())));
    var leader = awaitLeader();
    var said = leader.awaitRole("leader");
    for (var node : without(leader).nodes) {
      var message = node.awaitRole("follower");
      assertThat(message.at("/cluster/leaderId")).isEqualTo(said.at("/cluster/nodeId"));
      assertThat(message.at("/gossip")).isEqualTo(said.at("/gossip"));
      for (var field : List.of("/database/epochNumber", "/database/firstEpochId")) {
        assertThat(message.at(field)).isEqualTo(said.at(field));
      }
    }
    return leader;
  }

  /**
   * Kills the leader, and waits until all others follow another one, in a later epoch of the same
   * cluster.
   *
   * @return the others
   */
  Cluster<S> replace(RunningServer<S> leader) {
    var before = leader.lastMessage();
    leader.process().kill();
    var others = without(leader);
    var smaller =
        ExpectedMessage.part(
            "{configuration: {clusterSize: %s}, gossip: '<members %s>'}"
                .formatted(others.nodes.size(), String.join(" ", others.states())));
    others.awaitAll(
        "another leader in a later epoch",
        message ->
            smaller.matches(message)
                && message.at("/cluster/leaderId").equals(others.leaderId())
                && !others.leaderId().equals(before.at("/cluster/leaderId"))
                && message.at("/database/firstEpochId").equals(before.at("/database/firstEpochId"))
                && epoch(message) > epoch(before));
    others.awaitLeader();
    return others;
  }

  private JsonNode leaderId() {
    return nodes.get(0).lastMessage().at("/cluster/leaderId");
  }

  private static int epoch(JsonNode message) {
    return message.at("/database/epochNumber").asInt();
  }

  /** Also ends the servers. */
  void assertPromisesKeptToTheEnd() throws IOException {
    for (var node : nodes) {
      node.assertPromisesKeptToTheEnd();
    }
  }

  @Override
  public void close() {
    nodes.forEach(RunningServer::close);
  }
}
