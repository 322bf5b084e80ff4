import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;

/** A host with an embedded engine. It obeys each word on standard input, and then prints it. */
public class Arcade {
  static WeakReference<Options> latest;
  static final List<Options> kept = new ArrayList<>();

  public static void main(String[] args) {
    var engine = new Engine();
    for (var words = new Scanner(System.in); words.hasNext(); ) {
      var word = words.next();
      switch (word) {
        case "open" -> open();
        case "start" -> engine.start();
        case "stop" -> engine.stop();
        case "on", "off" -> latest = new WeakReference<>(new Options(word.equals("on")));
        case "kept-on", "kept-off" -> kept.add(new Options(word.equals("kept-on")));
        case "generated-off" -> kept.add(new Options$$Generated());
        case "crowd" -> {
          while (kept.size() < 500) {
            kept.add(new Options(true));
          }
        }
        case "drop-crowd" -> {
          kept.subList(1, kept.size()).clear();
          System.gc();
        }
        case "collect" -> {
          System.gc();
          System.out.println(latest.get() == null ? "options are gone" : "options are alive");
        }
        default -> throw new IllegalArgumentException(word);
      }
      System.out.println("did " + word);
    }
  }

  static void open() {}
}

class Engine {
  void start() {}

  void stop() {}
}

class Options {
  private final boolean statistics;

  Options(boolean statistics) {
    this.statistics = statistics;
  }

  boolean isStatistics() {
    return statistics;
  }
}

/** Is named like the subclass in which a configuration library supplies the operator's values. */
class Options$$Generated extends Options {
  Options$$Generated() {
    super(true);
  }

  @Override
  boolean isStatistics() {
    return false;
  }
}
