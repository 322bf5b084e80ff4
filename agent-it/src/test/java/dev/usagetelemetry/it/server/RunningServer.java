package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.assertion.AgentPromises;
import dev.usagetelemetry.it.assertion.ExpectedMessage;
import dev.usagetelemetry.it.assertion.Messages;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.RealServer;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import tools.jackson.databind.JsonNode;

/** A server that runs with the agent, which reports to a receiver of its own. */
record RunningServer<S extends RealServer>(S server, JavaProcess process, Receiver receiver)
    implements AutoCloseable {

  /** Starts a server; returns when it is up. */
  static <S extends RealServer> RunningServer<S> start(S server) throws IOException {
    var receiver = server.receiver();
    try {
      return new RunningServer<>(
          server, server.start(QuickSettings.reportingTo(receiver)), receiver);
    } catch (Throwable neverUp) {
      receiver.close();
      throw neverUp;
    }
  }

  /** Starts a server without waiting for it, since it may wait for others. */
  static <S extends RealServer> RunningServer<S> launch(S server) throws IOException {
    var receiver = server.receiver();
    var process = server.commandWithAgent(QuickSettings.reportingTo(receiver)).start();
    return new RunningServer<>(server, process, receiver);
  }

  void awaitUp() {
    server.awaitUp(process);
  }

  /** The last message, or an empty one if none has come. */
  JsonNode lastMessage() {
    return Messages.last(receiver);
  }

  String state() {
    return lastMessage().at("/cluster/nodeState").asString("");
  }

  /** Waits for a message that is as expected of this role. */
  JsonNode awaitRole(String role) throws IOException {
    return receiver.awaitMatch(ExpectedMessage.of(server, role));
  }

  /** Waits for the next message that has some values, as {@link Receiver#awaitNext(String)}. */
  JsonNode awaitNext(String part) {
    return receiver.awaitNext(part);
  }

  void assertPromisesKept() throws IOException {
    assertThat(process.isAlive()).isTrue();
    AgentPromises.assertPromisesKept(server, process, receiver);
  }

  /** The part of the promises that depends on a server's settings. */
  void assertNothingLeftOutOrLeaked() throws IOException {
    AgentPromises.assertNothingLeftOutOrLeaked(server, process, receiver);
  }

  /** Also ends the server. */
  void assertPromisesKeptToTheEnd() throws IOException {
    assertPromisesKept();
    AgentPromises.assertEndsCleanly(process);
  }

  @Override
  public void close() {
    process.close();
    receiver.close();
  }
}
