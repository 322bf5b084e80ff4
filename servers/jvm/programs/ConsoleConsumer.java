package kafka.tools;

/** Has the package of a tool, and runs until it is ended. */
public final class ConsoleConsumer {

  private ConsoleConsumer() {}

  public static void main(String[] arguments) throws InterruptedException {
    System.out.println("It runs");
    Thread.sleep(Long.MAX_VALUE);
  }
}
