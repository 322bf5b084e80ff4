package planted;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PfxOptions;

/** A server of Vert.x 3. A request adds one with TLS. Arguments: a port and a key store. */
public final class OldVertxServer {

  private OldVertxServer() {}

  public static void main(String[] arguments) {
    Vertx vertx = Vertx.vertx();
    int port = Integer.parseInt(arguments[0]);
    PfxOptions keys = new PfxOptions().setPath(arguments[1]).setPassword("changeit");
    vertx
        .createHttpServer()
        .requestHandler(request ->
            vertx
                .createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(keys))
                .requestHandler(other -> other.response().end())
                .listen(port + 1, "127.0.0.1", done -> request.response().end()))
        .listen(port, "127.0.0.1", done -> System.out.println("OldVertxServer is up"));
  }
}
