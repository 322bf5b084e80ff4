import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;

/** A server whose classes have one object, several or none. */
public class Bakery {
  record OvenConfig(int maxTrays) {}

  record PageConfig(int maxRows) {}

  record MixerConfig(int maxBowls) {}

  record ExportConfig(int maxFiles) {}

  static final OvenConfig OVEN = new OvenConfig(12);
  static final Map<String, Object> ORDERS = new HashMap<>();

  static void add(Object order) {
    ORDERS.put("first", order);
  }

  static void remove(Object order) {
    ORDERS.values().remove(order);
  }

  public static void main(String[] args) throws Exception {
    new MixerConfig(1);
    new MixerConfig(3);
    new PageConfig(64);
    add(new Object());
    ORDERS.replaceAll((name, old) -> new Object());
    remove(ORDERS.get("first"));
    try (var socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      Thread.sleep(100);
      new PageConfig(4);
      socket.accept();
    }
  }

  /** Somebody else's server, which uses a class of the bakery. */
  public static class Stranger {
    public static void main(String[] args) throws Exception {
      new OvenConfig(777);
      try (var socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
        System.out.println("listening");
        socket.accept();
      }
    }
  }
}
