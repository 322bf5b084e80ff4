package embedded;

import io.dropwizard.core.Application;
import io.dropwizard.core.Configuration;
import io.dropwizard.core.setup.Environment;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eclipse.jetty.server.Server;

final class DropwizardProgram extends Embedding<DropwizardProgram.Shop> {

  static final class Shop extends Application<Configuration> {
    Server jetty;

    @Override
    public void run(Configuration configuration, Environment environment) {
      environment.lifecycle().addServerLifecycleListener(started -> jetty = started);
    }
  }

  @Override
  DropwizardProgram.Shop start(int port) throws Exception {
    var settings = "server: {type: simple, connector: {type: http, bindHost: %s, port: %s}}";
    Files.writeString(Path.of("shop.yml"), settings.formatted(HOST, port));
    var shop = new Shop();
    shop.run("server", "shop.yml");
    return shop;
  }

  @Override
  void stop(DropwizardProgram.Shop server) throws Exception {
    server.jetty.stop();
  }
}
