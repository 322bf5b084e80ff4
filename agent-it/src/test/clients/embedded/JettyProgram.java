package embedded;

import java.net.InetSocketAddress;
import org.eclipse.jetty.server.Server;

final class JettyProgram extends Embedding<Server> {

  @Override
  Server start(int port) throws Exception {
    var server = new Server(new InetSocketAddress(HOST, port));
    server.start();
    return server;
  }

  @Override
  void stop(Server server) throws Exception {
    server.stop();
  }
}
