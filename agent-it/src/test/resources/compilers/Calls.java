package demo;

import java.util.Map;
import java.util.TreeMap;

/** The server of each program: it keeps the program's own counts, and prints them. */
public final class Calls {
  private static final Map<String, Integer> COUNTS = new TreeMap<>();

  public static void note(String name) {
    COUNTS.merge(name, 1, Integer::sum);
  }

  public static void serve() throws Exception {
    COUNTS.forEach((name, count) -> System.out.println(name + "=" + count));
    started();
    System.in.read();
  }

  static void started() {}
}
