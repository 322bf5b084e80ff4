package embedded;

import io.undertow.Undertow;

final class UndertowProgram extends Embedding<Undertow> {

  @Override
  Undertow start(int port) throws Exception {
    var server = Undertow.builder().addHttpListener(port, HOST).setHandler(exchange -> {}).build();
    server.start();
    return server;
  }

  @Override
  void stop(Undertow server) throws Exception {
    server.stop();
  }
}
