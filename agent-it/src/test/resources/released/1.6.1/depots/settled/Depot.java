/** Builds its settings twice before its start, and a second order after it. */
public class Depot {
  record Settings(int maxShelves) {}

  record Order(int size) {}

  public static void main(String[] args) throws Exception {
    new Settings(1);
    new Settings(12);
    new Order(3);
    start();
    new Order(4);
    System.in.read();
  }

  static void start() {}
}
