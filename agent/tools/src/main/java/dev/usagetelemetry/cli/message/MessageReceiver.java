package dev.usagetelemetry.cli.message;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Listens for messages, on the loopback address only. It is for trying things out: a receiver that
 * a network can reach is a service that somebody has to maintain.
 */
final class MessageReceiver implements AutoCloseable {

  /** Senders at a time. Each has its own thread, so a slow one holds up nobody. */
  private static final int MAX_WORKERS = 256;

  /** Seconds until the JDK's server drops a sender whose request does not end. */
  private static final String REQUEST_TIMEOUT_SECONDS = "20";

  private final HttpServer server;
  private final ExecutorService workers;

  MessageReceiver(HttpServer server, ExecutorService workers) {
    this.server = server;
    this.workers = workers;
  }

  /**
   * Starts to listen.
   *
   * @param port 0 for any free one
   * @throws IOException if the port is taken
   */
  static MessageReceiver start(int port, MessageSink sink) throws IOException {
    // Only the first server of a JVM reads this, and the command line starts no other.
    System.setProperty("sun.net.httpserver.maxReqTime", REQUEST_TIMEOUT_SECONDS);
    var loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    var server = HttpServer.create(new InetSocketAddress(loopback, port), 0);
    var workers =
        new ThreadPoolExecutor(0, MAX_WORKERS, 1, TimeUnit.MINUTES, new SynchronousQueue<>());
    server.setExecutor(workers);
    server.createContext("/", new MessageHandler(sink));
    server.start();
    return new MessageReceiver(server, workers);
  }

  /** The value for an agent's {@code endpoint}. */
  URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
  }

  @Override
  public void close() {
    server.stop(0);
    workers.shutdownNow();
  }
}
