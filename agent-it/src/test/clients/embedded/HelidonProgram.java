package embedded;

import io.helidon.webserver.WebServer;

final class HelidonProgram extends Embedding<WebServer> {

  @Override
  WebServer start(int port) throws Exception {
    return WebServer.builder().host(HOST).port(port).build().start();
  }

  @Override
  void stop(WebServer server) throws Exception {
    server.stop();
  }
}
