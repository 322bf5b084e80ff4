package demo;

import java.util.function.Consumer;
import java.util.function.Supplier;

class Base {
  public void put() { Calls.note("put"); }
  public void accept(String text) { Calls.note("inherited"); }
}

public class Main {
  // counts put: entry of demo.Main$Store.put()
  // refuses inherited: entry of demo.Main$Store.accept(java.lang.Object) -> demo.Base.accept(java.lang.String)
  // counts inherited: entry of demo.Base.accept(java.lang.String)
  public static class Store extends Base implements Consumer<String> {}

  // counts accept: entry of demo.Main$Mailer.accept(..)
  // refuses accept: entry of demo.Main$Mailer.accept(java.lang.Object) -> demo.Main$Mailer.accept(java.lang.String)
  // counts get: exit of demo.Main$Mailer.get()
  static class Mailer implements Consumer<String>, Supplier<String> {
    public void accept(String mail) { Calls.note("accept"); }
    public String get() { Calls.note("get"); return ""; }
  }

  // counts opened: construction of demo.Main$Connection(..)
  // counts opened: construction of demo.Main$Connection(java.lang.String)
  // counts close: entry of demo.Main$Connection.close(..)
  static class Connection {
    private Connection(String user) { Calls.note("opened"); }
    private void close() { Calls.note("close"); }
  }

  // counts node: construction of demo.Main$Node(..)
  static class Node {
    Node() { this(1); }
    Node(int depth) { Calls.note("node"); if (depth > 0) new Node(depth - 1); }
  }

  // counts level: construction of demo.Main$Level(..)
  enum Level {
    LOW, HIGH { @Override public String toString() { return "high"; } };
    Level() { Calls.note("level"); }
  }

  // counts drain: entry of demo.Main.drain(int)
  static void drain(int left) {
    while (left > 0) left--;
    Calls.note("drain");
  }

  // counts descend: exit of demo.Main.descend(int)
  static int descend(int depth) {
    try {
      return depth == 0 ? 0 : descend(depth - 1);
    } finally {
      Calls.note("descend");
    }
  }

  public static void main(String[] args) throws Exception {
    for (int i = 0; i < 10; i++) {
      Store store = new Store();
      store.put();
      store.accept("");
      ((Consumer<String>) store).accept("");
      Mailer mailer = new Mailer();
      mailer.accept("");
      ((Consumer<String>) mailer).accept("");
      mailer.get();
      ((Supplier<String>) mailer).get();
      new Connection("guest").close();
      new Node();
      Level.HIGH.toString();
      drain(3);
      descend(2);
    }
    Calls.serve();
  }
}
