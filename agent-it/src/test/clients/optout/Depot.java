package depot;

/** A server in Java 8 that goes on to its next step at each line of its input. */
public class Depot {

  static class Server {
    int workers = 7;

    void boot() {}
  }

  public static void main(String[] arguments) throws Exception {
    step("launched");
    Server server = new Server();
    step("loaded");
    server.boot();
    step("serving");
    System.out.println(server.workers);
  }

  private static void step(String name) throws Exception {
    System.out.println(name);
    for (int next = 0; next >= 0 && next != '\n'; ) {
      next = System.in.read();
    }
  }
}
