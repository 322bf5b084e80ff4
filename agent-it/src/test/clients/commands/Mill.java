package mill;

/** A server that starts, and loads its second class, only when it has read a line. */
public class Mill {
  static final Object[] SACKS = {new Object(), new Object()};

  public final int lanes = 3;

  void open() {}

  void grind() {}

  void ship(Object sack) {}

  public static void main(String[] arguments) throws Exception {
    var mill = new Mill();
    System.out.println("waits");
    System.in.read();
    mill.open();
    var store = new Store();
    mill.grind();
    store.grind();
    for (var sack : SACKS) store.fill(sack);
    mill.ship(SACKS[0]);
    System.out.println("has worked");
    Thread.sleep(600_000);
    System.out.println(mill);
  }
}

class Store {
  void grind() {}

  void fill(Object sack) {}
}
