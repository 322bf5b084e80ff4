package embedded;

import io.vertx.core.Vertx;

final class VertxProgram extends Embedding<Vertx> {

  @Override
  Vertx start(int port) throws Exception {
    var vertx = Vertx.vertx();
    // Two servers share the port, as two instances of a verticle do.
    for (var i = 0; i < 2; i++) {
      var server = vertx.createHttpServer().requestHandler(request -> request.response().end());
      server.listen(port, HOST).toCompletionStage().toCompletableFuture().get();
    }
    return vertx;
  }

  @Override
  void stop(Vertx server) throws Exception {
    server.close().toCompletionStage().toCompletableFuture().get();
  }
}
