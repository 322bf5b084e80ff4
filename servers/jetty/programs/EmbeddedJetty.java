package planted;

import java.io.File;
import java.util.Scanner;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.ContextHandler;
import org.eclipse.jetty.server.handler.ContextHandlerCollection;
import org.eclipse.jetty.server.handler.DefaultHandler;
import org.eclipse.jetty.session.CachingSessionDataStore;
import org.eclipse.jetty.session.DefaultSessionCache;
import org.eclipse.jetty.session.FileSessionDataStore;
import org.eclipse.jetty.session.NullSessionDataStore;
import org.eclipse.jetty.session.SessionHandler;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * A program with a Jetty. Commands on standard input: {@code deploy} a context with a session
 * store, {@code deploy-core} for one without servlets, start or stop a {@code second} server. The
 * second argument is a key store.
 */
public class EmbeddedJetty {

  public static void main(String... arguments) throws Exception {
    System.setProperty("org.eclipse.jetty.logging.appender.MESSAGE_ESCAPE", "false");
    var other = new Server(new QueuedThreadPool(8));
    other.addConnector(on(other, new ServerConnector(other)));

    var server = new Server(new QueuedThreadPool(50));
    server.addConnector(on(server, new ServerConnector(server)));
    server.addConnector(on(server, secure(server, arguments[1])));
    var contexts = new ContextHandlerCollection(true);
    contexts.addHandler(new ContextHandler(new DefaultHandler(), "/PLANTED-first"));
    server.setHandler(contexts);
    server.start();
    System.out.println("EmbeddedJetty is up");

    var lines = new Scanner(System.in);
    while (lines.hasNextLine()) {
      var line = lines.nextLine();
      if (line.startsWith("deploy")) {
        var context = line.equals("deploy") ? withSessionStore() : withoutServlets();
        contexts.addHandler(context);
        context.start();
      } else if (other.isStarted()) {
        other.stop();
        System.out.println("The second has stopped");
      } else {
        other.start();
        System.out.println("The second has started");
      }
    }
  }

  /** The server itself knows nothing of this store. */
  private static ContextHandler withSessionStore() {
    var context = new ServletContextHandler("/PLANTED-second", ServletContextHandler.SESSIONS);
    var files = new FileSessionDataStore();
    files.setStoreDir(new File("sessions"));
    var cache = new DefaultSessionCache(context.getSessionHandler());
    cache.setSessionDataStore(new CachingSessionDataStore(new NullSessionDataStore(), files));
    context.getSessionHandler().setSessionCache(cache);
    return context;
  }

  private static ContextHandler withoutServlets() {
    var files = new FileSessionDataStore();
    files.setStoreDir(new File("core-sessions"));
    var sessions = new SessionHandler();
    var cache = new DefaultSessionCache(sessions);
    cache.setSessionDataStore(files);
    sessions.setSessionCache(cache);
    sessions.setHandler(new DefaultHandler());
    return new ContextHandler(sessions, "/PLANTED-third");
  }

  private static ServerConnector secure(Server server, String keyStore) {
    var ssl = new SslContextFactory.Server();
    ssl.setKeyStorePath(keyStore);
    ssl.setKeyStorePassword("changeit");
    var configuration = new HttpConfiguration();
    configuration.addCustomizer(new SecureRequestCustomizer());
    return new ServerConnector(server, ssl, new HttpConnectionFactory(configuration));
  }

  private static ServerConnector on(Server server, ServerConnector connector) {
    connector.setHost("127.0.0.1");
    connector.setPort(0);
    connector.setName("PLANTED-connector");
    return connector;
  }
}
