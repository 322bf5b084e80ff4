package depot;

import java.io.File;
import java.util.List;

/** Has two data directories on one volume, and a library whose modules differ in version. */
public class Depot {
  List<File> stores = List.of(new File("."), new File(".").getAbsoluteFile());
  String mailCore = "2.4.1";
  String mailParser = "2.3.0";

  void open() {}

  public static void main(String[] args) throws Exception {
    new Depot().open();
    System.in.read();
  }
}
