package store;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;

/** A war with settings and a connection pool. It creates a folder at its start and at its end. */
public class Store implements ServletContextListener {
  static class Settings {
    int workers;
  }

  static Settings settings;
  private final Properties properties = new Properties();
  private HikariDataSource pool;

  @Override
  public void contextInitialized(ServletContextEvent event) {
    try (var in = Store.class.getResourceAsStream("/store.properties")) {
      properties.load(in);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    // A leak, as many wars have one. So the classes never unload, and cannot show the war's end.
    Runtime.getRuntime().addShutdownHook(new Thread(this::hashCode));
    settings = new Settings();
    settings.workers = Integer.parseInt(properties.getProperty("workers"));
    if (properties.containsKey("fails")) {
      mark("failed");
      throw new IllegalStateException("this release cannot start");
    }
    var config = new HikariConfig();
    config.setMinimumIdle(0);
    config.setInitializationFailTimeout(-1);
    config.setDataSource(new HikariDataSource());
    pool = new HikariDataSource(config);
    if (properties.containsKey("halts")) {
      var watcher = new Thread(this::haltOnRequest);
      watcher.setDaemon(true);
      watcher.start();
    }
    mark("started");
  }

  /** Stops the store while its war stays deployed, once a test has created the file for that. */
  private void haltOnRequest() {
    while (!new File(properties.getProperty("marks") + "halt").exists()) {
      LockSupport.parkNanos(50_000_000);
    }
    pool.close();
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    if (pool != null && !properties.containsKey("leaks")) {
      pool.close();
    }
    mark("stopped");
  }

  private void mark(String event) {
    new File(properties.getProperty("marks") + event).mkdir();
  }
}
