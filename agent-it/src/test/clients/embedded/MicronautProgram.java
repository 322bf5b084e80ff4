package embedded;

import io.micronaut.context.ApplicationContext;
import io.micronaut.runtime.server.EmbeddedServer;
import java.util.Map;

final class MicronautProgram extends Embedding<EmbeddedServer> {

  @Override
  EmbeddedServer start(int port) throws Exception {
    return ApplicationContext.builder()
        .deduceEnvironment(false)
        .properties(Map.of("micronaut.server.host", HOST, "micronaut.server.port", port))
        .run(EmbeddedServer.class);
  }

  @Override
  void stop(EmbeddedServer server) throws Exception {
    server.stop();
  }
}
