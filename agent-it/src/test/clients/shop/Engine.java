package planted;

/** A vendor's product inside an application. It holds two beans, each set to 8 workers. */
public class Engine {

  /** A proxy that forwards to its bean. */
  final Object forwarding;

  /** Of a generated class too, but the bean itself. */
  final Object itself;

  Engine(Object forwarding, Object itself) {
    this.forwarding = forwarding;
    this.itself = itself;
  }

  /** Runs until the process ends. */
  void run() throws InterruptedException {
    System.out.println("The shop is open");
    synchronized (this) {
      while (true) {
        wait();
      }
    }
  }
}
