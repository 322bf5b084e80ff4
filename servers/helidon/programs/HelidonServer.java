package planted;

import io.helidon.common.tls.Tls;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import java.io.File;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** A program with Helidon that starts and stops a second server on request. */
public final class HelidonServer {

  private static final String LOOPBACK = "127.0.0.1";

  private static WebServer second;

  private HelidonServer() {}

  /**
   * Starts the program.
   *
   * @param arguments {@code tool} to serve nothing; {@code taken} and a port that is; or a port, a
   *     key store, and {@code mp} for MicroProfile
   */
  public static void main(String[] arguments) throws Exception {
    switch (arguments[0]) {
      case "tool" -> System.out.println("Running: " + on(0).build().isRunning());
      case "taken" -> failToStart(Integer.parseInt(arguments[1]));
      default -> {
        if (List.of(arguments).contains("mp")) {
          System.setProperty("server.host", LOOPBACK);
          System.setProperty("server.port", arguments[0]);
          io.helidon.Main.main(new String[0]);
        } else {
          serve(Integer.parseInt(arguments[0]), tls(arguments[1]));
        }
        System.gc(); // Nobody keeps the server, as in Helidon's own examples.
        System.out.println("HelidonServer is up");
      }
    }
  }

  private static WebServerConfig.Builder on(int port) {
    return WebServer.builder().host(LOOPBACK).port(port);
  }

  private static void failToStart(int taken) throws InterruptedException {
    Logger.getLogger("").setLevel(Level.OFF); // Its log names ports, which differ between runs.
    on(0).putSocket("PLANTED-admin", socket -> socket.host(LOOPBACK).port(taken)).build().start();
    Thread.sleep(2000); // An agent that took this for a start would speak by now.
  }

  private static void serve(int port, Tls tls) {
    on(port)
        .routing(routes ->
            routes
                .get("/PLANTED/second", (request, response) -> response.send(startSecond(tls)))
                .get(
                    "/PLANTED/no-second",
                    (request, response) -> response.send("" + second.stop().isRunning())))
        .build()
        .start();
  }

  private static String startSecond(Tls tls) {
    second =
        on(0).putSocket("PLANTED-secure", socket -> socket.host(LOOPBACK).tls(tls)).build().start();
    return "started";
  }

  private static Tls tls(String file) throws Exception {
    char[] password = "changeit".toCharArray();
    KeyStore keys = KeyStore.getInstance(new File(file), password);
    return Tls.builder()
        .privateKey((PrivateKey) keys.getKey("x", password))
        .privateKeyCertChain(List.of((X509Certificate) keys.getCertificate("x")))
        .build();
  }
}
