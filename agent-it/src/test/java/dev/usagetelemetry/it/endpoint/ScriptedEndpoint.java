package dev.usagetelemetry.it.endpoint;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A server for the agent's connections, on loopback. A test controls every byte, and can change the
 * behavior for each connection.
 */
public final class ScriptedEndpoint implements AutoCloseable {

  /** Handles a connection, which is closed afterwards. */
  public interface Behavior {
    void with(Socket connection) throws Exception;
  }

  private static final int QUEUE = 50;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicInteger delivered = new AtomicInteger();
  private final AtomicInteger misbehaved = new AtomicInteger();
  private final Behavior well;
  private final Socket place = new Socket();
  private final InetSocketAddress address;
  private final List<Socket> waiting = new CopyOnWriteArrayList<>();
  private volatile ServerSocket listening;
  private volatile Future<?> accepting;
  private volatile Behavior behavior;

  /**
   * Starts a server that behaves well until a test changes that.
   *
   * @param well accepts a message and confirms it
   */
  public ScriptedEndpoint(InetAddress host, Behavior well) throws IOException {
    this.well = well;
    behavior = well;
    // Reserves the port, so that nobody else can take it while this server does not listen.
    place.setReuseAddress(true);
    place.bind(new InetSocketAddress(host, 0));
    address = (InetSocketAddress) place.getLocalSocketAddress();
    listen();
  }

  public int port() {
    return address.getPort();
  }

  /** The number of accepted messages. */
  public int delivered() {
    return delivered.get();
  }

  /** The number of connections with a misbehavior since the last change. */
  public int misbehaved() {
    return misbehaved.get();
  }

  public void behaveWell() throws IOException {
    clearQueue();
    if (listening.isClosed()) {
      listen();
    }
    behavior = well;
  }

  public void behave(Behavior next) {
    misbehaved.set(0);
    behavior = next;
  }

  /** Stops listening. */
  public void refuseConnections() throws IOException {
    listening.close();
    // The system listens until the accepting thread has noticed the close; an earlier bind fails.
    try {
      accepting.get();
    } catch (ExecutionException | InterruptedException unexpected) {
      throw new IOException(unexpected);
    }
  }

  /** Keeps listening with a full queue, and accepts no connection. */
  public void fillQueue() throws IOException {
    refuseConnections();
    var full = new ServerSocket();
    full.setReuseAddress(true);
    full.bind(address, 1);
    listening = full;
    for (var i = 0; i < 2; i++) {
      waiting.add(new Socket(address.getAddress(), address.getPort()));
    }
  }

  private void clearQueue() throws IOException {
    if (!waiting.isEmpty()) {
      listening.close();
    }
    for (var socket : waiting) {
      socket.close();
    }
    waiting.clear();
  }

  private void listen() throws IOException {
    var socket = new ServerSocket();
    socket.setReuseAddress(true);
    socket.bind(address, QUEUE);
    listening = socket;
    accepting = threads.submit(() -> accept(socket));
  }

  private void accept(ServerSocket socket) {
    while (!socket.isClosed()) {
      try {
        var connection = socket.accept();
        threads.execute(() -> serve(connection));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void serve(Socket connection) {
    var now = behavior;
    try (connection) {
      now.with(connection);
      if (now.equals(well)) {
        delivered.incrementAndGet();
      }
    } catch (Exception gone) {
      // The agent or the test has closed the connection.
    }
    if (!now.equals(well)) {
      misbehaved.incrementAndGet();
    }
  }

  @Override
  public void close() throws IOException {
    clearQueue();
    listening.close();
    place.close();
    threads.shutdownNow();
  }
}
