package embedded;

import java.lang.ref.WeakReference;
import java.util.Scanner;

/**
 * A program that embeds a server. It keeps the server's object until it reads a line: "drop"
 * forgets the running server, and "stop" stops it first.
 */
public abstract class Embedding<T> {

  static final String HOST = "127.0.0.1";

  private T server;

  abstract T start(int port) throws Exception;

  abstract void stop(T running) throws Exception;

  /** Takes the simple name of a subclass, and the first of three free ports. */
  public static void main(String[] arguments) throws Exception {
    var program = Class.forName("embedded." + arguments[0]).getDeclaredConstructor().newInstance();
    ((Embedding<?>) program).run(Integer.parseInt(arguments[1]));
    Runtime.getRuntime().halt(0);
  }

  private void run(int port) throws Exception {
    server = start(port);
    var reference = new WeakReference<>(server);
    System.out.println("The server is up");
    var input = new Scanner(System.in);
    var stops = input.nextLine().equals("stop");
    if (stops) {
      stop(server);
    }
    server = null;
    // The threads of a stopped server can take some seconds to end.
    for (var left = stops ? 20 : 2; left > 0 && reference.get() != null; left--) {
      System.gc();
      Thread.sleep(500);
    }
    System.out.println("Its object is " + (reference.get() == null ? "collected" : "alive"));
    input.hasNextLine();
  }
}
