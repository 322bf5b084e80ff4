package store;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.io.File;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Properties;
import org.h2.tools.Server;

/** A war that runs an H2 server. It creates a folder at its end. */
public class Database implements ServletContextListener {
  private static final String PASSWORD = "of-a-test";

  private final Properties properties = new Properties();
  private Server server;

  @Override
  public void contextInitialized(ServletContextEvent event) {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    try (var in = Database.class.getResourceAsStream("/database.properties")) {
      properties.load(in);
      var port = properties.getProperty("port");
      server = Server.createTcpServer("-tcpPort", port, "-tcpPassword", PASSWORD).start();
    } catch (IOException | SQLException failure) {
      throw new IllegalStateException(failure);
    }
    // A leak, so that neither the classes nor a stopped server are garbage collected.
    Runtime.getRuntime().addShutdownHook(new Thread(this::hashCode));
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    if (properties.containsKey("tcpShutdown")) {
      try {
        Server.shutdownTcpServer("tcp://127.0.0.1:" + server.getPort(), PASSWORD, false, false);
      } catch (SQLException failure) {
        throw new IllegalStateException(failure);
      }
    } else if (!properties.containsKey("leaks")) {
      server.stop();
    }
    new File(properties.getProperty("marks") + "stopped").mkdir();
  }
}
