package depot;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Uses its features before it counts as started. */
public class Depot {
  @Retention(RetentionPolicy.RUNTIME)
  @interface Route {}

  interface Order {}

  static class Pick implements Order {}

  @Deprecated
  static class Fax implements Order {}

  String banner = "Depot/2.4.1";
  boolean xml = true;
  int shelves = 3;

  void serve(Order order) {}

  void weigh(int grams) {}

  @Route
  void list() {}

  @Route
  void search() {}

  void open() {}

  public static void main(String[] args) throws Exception {
    var depot = new Depot();
    depot.serve(new Pick());
    depot.serve(new Pick());
    depot.serve(new Fax());
    depot.serve(new Order() {});
    depot.weigh(200);
    depot.weigh(50);
    depot.list();
    depot.list();
    depot.search();
    depot.open();
    System.in.read();
    System.out.println(depot.shelves);
  }
}
