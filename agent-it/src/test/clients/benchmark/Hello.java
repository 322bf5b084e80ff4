/** A program in Java 8 that is not a server. */
public class Hello {

  public static void main(String[] arguments) {
    System.out.println("Hello, world");
  }
}
