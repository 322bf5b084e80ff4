package embedded;

import org.h2.tools.Server;

final class H2Program extends Embedding<Server> {

  @Override
  Server start(int port) throws Exception {
    System.setProperty("h2.bindAddress", HOST);
    return Server.createTcpServer("-tcpPort", Integer.toString(port)).start();
  }

  @Override
  void stop(Server server) throws Exception {
    server.stop();
  }
}
