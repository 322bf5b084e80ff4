/** A server that overwrites or clears its command, as programs do that rename their process. */
public class Renamed {
  public static void main(String[] args) throws InterruptedException {
    if (args[0].equals("overwrite")) {
      System.setProperty("sun.java.command", "renamed");
    } else if (args[0].equals("clear")) {
      System.clearProperty("sun.java.command");
    }
    new RenamedServer().start();
    Thread.sleep(600_000);
  }
}

class RenamedServer {
  void start() {}
}
