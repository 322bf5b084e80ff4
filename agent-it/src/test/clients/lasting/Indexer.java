package lasting;

import java.io.StringReader;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Scanner;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.stream.StreamSource;

/** A server whose main drops its options, and that takes commands on standard input. */
public class Indexer {

  private static final String STYLESHEET =
      "<stylesheet version='1.0' xmlns='http://www.w3.org/1999/XSL/Transform'/>";

  record Options(int workers) {}

  record Index(byte[][] pages) {}

  /** The class that a plug-in's loader defines. */
  public record PlugIn(int queues) {}

  private Index index;
  private Object plugIn;

  void start(Options options) {}

  private void execute(String command) throws Exception {
    switch (command) {
      case "rebuild" -> {
        index = null;
        index = new Index(new byte[1200][100_000]);
      }
      case "transform" ->
          TransformerFactory.newInstance()
              .newTransformer(new StreamSource(new StringReader(STYLESHEET)));
      case "plug in" -> {
        var loader = new URLClassLoader(new URL[] {new URL("file:classes/")}, null);
        plugIn = loader.loadClass("lasting.Indexer$PlugIn").getConstructors()[0].newInstance(3);
      }
      default -> System.gc();
    }
  }

  public static void main(String[] arguments) throws Exception {
    var indexer = new Indexer();
    indexer.start(new Options(8));
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      for (var command : input.nextLine().split(", ")) {
        indexer.execute(command);
      }
      System.out.println("done");
    }
  }
}
