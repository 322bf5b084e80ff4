/** Has a folder of its own, and no random id. */
public class Depot {
  final String home = System.getProperty("depot.home");

  public static void main(String[] args) throws Exception {
    new Depot().start();
    System.in.read();
  }

  void start() {}
}
