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
 * The HTTP server of the command {@code receive}. It listens on the loopback address only, because
 * it is meant for trials and is not hardened for a network.
 */
record MessageReceiver(HttpServer server, ExecutorService workers) implements AutoCloseable {

  /**
   * The most requests that are handled at once. Each has its own thread, so a slow sender does not
   * block the others.
   */
  private static final int MAX_WORKERS = 256;

  private static final String REQUEST_TIMEOUT_SECONDS = "20";

  static MessageReceiver start(int port, MessageSink sink) throws IOException {
    // The JDK reads this property only for the first HTTP server of a JVM, which this one is.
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

  URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
  }

  @Override
  public void close() {
    server.stop(0);
    workers.shutdownNow();
  }
}
