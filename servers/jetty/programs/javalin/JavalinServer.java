package planted;

import io.javalin.Javalin;
import org.eclipse.jetty.server.DetectorConnectionFactory;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/**
 * A Javalin program with virtual threads, whose one port takes both TLS and plain HTTP. The second
 * argument is a key store.
 */
public final class JavalinServer {

  private JavalinServer() {}

  public static void main(String... arguments) throws InterruptedException {
    Javalin.create(
            configuration -> {
              configuration.useVirtualThreads = true;
              configuration.jetty.addConnector((server, http) -> detecting(server, arguments[1]));
            })
        .start();
    System.out.println("JavalinServer is up");
    Thread.currentThread().join();
  }

  private static ServerConnector detecting(Server server, String keyStore) {
    var keys = new SslContextFactory.Server();
    keys.setKeyStorePath(keyStore);
    keys.setKeyStorePassword("changeit");
    var detector = new DetectorConnectionFactory(new SslConnectionFactory(keys, "http/1.1"));
    var connector = new ServerConnector(server, detector, new HttpConnectionFactory());
    connector.setHost("127.0.0.1");
    return connector;
  }
}
