package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.host.RealServer;
import org.junit.jupiter.api.Test;

/** A program that serves with Netty alone, a client, and a tool that listens for a moment. */
class NettyIT extends ServerTrial<EmbeddedProgram> {

  NettyIT() {
    super("netty", "alone", 1, (run, directory) -> new EmbeddedProgram("netty", run, directory));
  }

  @Test
  void a_newer_transport_does_not_speak_for_an_older_codec() throws Exception {
    var jars =
        Artifacts.folder(
            "netty-older-codec",
            "io.netty:netty-transport:4.1.138.Final",
            "io.netty:netty-transport-native-epoll:4.1.138.Final:linux-x86_64",
            "io.netty:netty-codec:4.1.138.Final",
            "io.netty:netty-handler:4.1.138.Final",
            "io.netty:netty-codec-http:4.1.137.Final");
    var program = new EmbeddedProgram("netty", newest(), directory, jars, false);
    try (var node = RunningServer.start(program)) {
      program.user(0).send("GET", "/PLANTED/second");
      node.awaitNext("{version: '4.1.137.Final'}");
    }
  }

  @Override
  void use(RunningServer<EmbeddedProgram> node) throws Exception {
    var user = node.server().user(0);
    user.send("GET", "/PLANTED/second"); // binds one more port three times
    node.awaitNext("{}"); // may have been read between two of these
    node.awaitNext("{configuration: {nativeTransport: true}, listeners: {count: 2}}");
    user.send("GET", "/PLANTED/no-second");
    node.awaitNext("{configuration: {nativeTransport: false}, listeners: {count: 1}}");
  }

  /** Clients load these classes too, and an attached agent has not seen the port open. */
  @Override
  void assertAttachedPreview(RealServer server, String out, String err) {
    assertThat(out).isEmpty();
    assertThat(err).contains("has seen no server");
  }
}
