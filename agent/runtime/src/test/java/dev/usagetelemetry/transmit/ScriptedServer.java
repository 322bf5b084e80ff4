package dev.usagetelemetry.transmit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ServerSocketFactory;

/** A loopback server that handles each connection with a test's script, well-behaved or not. */
public final class ScriptedServer implements AutoCloseable {

  /** Handles one connection, which is closed afterwards. */
  interface Script {
    void serve(Socket socket) throws Exception;
  }

  public final List<Socket> connections = new CopyOnWriteArrayList<>();
  private final ServerSocket listening;

  ScriptedServer(Script script) throws IOException {
    this(ServerSocketFactory.getDefault(), script);
  }

  ScriptedServer(ServerSocketFactory factory, Script script) throws IOException {
    listening = factory.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread acceptor = new Thread(() -> accept(script), "scripted-server");
    acceptor.setDaemon(true);
    acceptor.start();
  }

  /** Reads the head of each request and answers it; what follows stays unread. */
  public static ScriptedServer answering(String answer) throws IOException {
    return answering(ServerSocketFactory.getDefault(), answer);
  }

  static ScriptedServer answering(ServerSocketFactory factory, String answer) throws IOException {
    return new ScriptedServer(
        factory,
        socket -> {
          readHead(socket.getInputStream());
          write(socket, answer);
          socket.shutdownOutput();
          socket.getInputStream().readAllBytes();
        });
  }

  int port() {
    return listening.getLocalPort();
  }

  public String url() {
    return "http://127.0.0.1:" + port() + "/";
  }

  String urlOverTls() {
    return "https://127.0.0.1:" + port() + "/";
  }

  private void accept(Script script) {
    while (!listening.isClosed()) {
      try {
        Socket socket = listening.accept();
        connections.add(socket);
        Thread serving = new Thread(() -> serve(socket, script), "scripted-connection");
        serving.setDaemon(true);
        serving.start();
      } catch (IOException closed) {
        return;
      }
    }
  }

  private static void serve(Socket socket, Script script) {
    try (socket) {
      script.serve(socket);
    } catch (Exception theClientLeft) {
      // The tests look at the client's side.
    }
  }

  /** Reads the head of a request, the blank line included. */
  static String readHead(InputStream in) throws IOException {
    ByteArrayOutputStream read = new ByteArrayOutputStream();
    while (!read.toString(StandardCharsets.UTF_8).endsWith("\r\n\r\n")) {
      int b = in.read();
      if (b < 0) {
        break;
      }
      read.write(b);
    }
    return read.toString(StandardCharsets.UTF_8);
  }

  /** Sends an answer. */
  static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    socket.getOutputStream().flush();
  }

  @Override
  public void close() throws IOException {
    listening.close();
    for (Socket connection : connections) {
      connection.close();
    }
  }
}
