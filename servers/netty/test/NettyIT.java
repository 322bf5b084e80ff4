package dev.usagetelemetry.it.server;

/** A program that serves with Netty alone, a client, and a tool that listens for a moment. */
class NettyIT extends ServerTrial<EmbeddedProgram> {

  NettyIT() {
    super("netty", "alone", 1, (run, directory) -> new EmbeddedProgram("netty", run, directory));
  }

  @Override
  void use(RunningServer<EmbeddedProgram> node) throws Exception {
    var user = node.server().user(0);
    user.send("GET", "/PLANTED/second");
    node.awaitNext("{configuration: {nativeTransport: true}, listeners: {count: 2}}");
    user.send("GET", "/PLANTED/no-second");
    node.awaitNext("{configuration: {nativeTransport: false}, listeners: {count: 1}}");
  }
}
