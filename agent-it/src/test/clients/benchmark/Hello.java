import java.io.IOException;

/** A program in Java 8 that is not a server. With an argument, it waits until it is ended. */
public class Hello {

  public static void main(String[] arguments) throws IOException {
    System.out.println("Hello, world");
    while (arguments.length > 0 && System.in.read() >= 0) {
      // The input does not matter.
    }
  }
}
