package embedded;

import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpResponse;

final class PekkoProgram extends Embedding<ActorSystem> {

  @Override
  ActorSystem start(int port) throws Exception {
    var system = ActorSystem.create();
    var builder = Http.get(system).newServerAt(HOST, port);
    builder.bindSync(request -> HttpResponse.create()).toCompletableFuture().get();
    return system;
  }

  @Override
  void stop(ActorSystem server) throws Exception {
    server.terminate();
    server.getWhenTerminated().toCompletableFuture().get();
  }
}
