package depot;

/** Uses its features before it counts as started. Its argument is its switch. */
public class Depot {
  enum Size { SMALL, LARGE, ODD }

  boolean statistics;

  void store(Size size) {}

  void enter() {}

  void leave() {}

  void open() {}

  int shelves() {
    return 3;
  }

  public static void main(String[] args) throws Exception {
    var depot = new Depot();
    depot.statistics = Boolean.parseBoolean(args[0]);
    depot.store(Size.SMALL);
    depot.store(Size.SMALL);
    depot.store(Size.ODD);
    depot.enter();
    depot.enter();
    depot.leave();
    depot.open();
    System.in.read();
    System.out.println(depot.shelves());
  }
}
