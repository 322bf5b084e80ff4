package planted;

import io.javalin.Javalin;

/** The smallest program with Javalin, which has no profile and runs on Jetty. */
public final class JavalinServer {

  private JavalinServer() {}

  public static void main(String[] arguments) {
    Javalin.create().get("/", request -> request.result("ok")).start("127.0.0.1", 0);
  }
}
