package planted;

import com.typesafe.config.ConfigFactory;
import java.io.File;
import java.security.KeyStore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBuilder;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** A program with Pekko HTTP that starts a second server, with TLS, on request. */
public final class PekkoServer {

  private static ActorSystem system;
  private static String keys;

  private PekkoServer() {}

  /**
   * Starts the program.
   *
   * @param arguments {@code client} or {@code taken}, and a port; or a port, a key store, and lines
   *     of Pekko's configuration
   */
  public static void main(String[] arguments) throws Exception {
    String lines = String.join("\n", List.of(arguments).subList(2, arguments.length));
    // While it ends, Pekko logs to standard output, and what it logs there is a matter of chance.
    var quiet = "pekko.loglevel = OFF\npekko.stdout-loglevel = OFF\n";
    var settings = ConfigFactory.parseString(quiet + lines);
    system = ActorSystem.create("PLANTED-system", ConfigFactory.load(settings));
    switch (arguments[0]) {
      case "client" ->
          fail(Http.get(system).singleRequest(HttpRequest.GET("http://127.0.0.1:" + arguments[1])));
      case "taken" -> fail(at(Integer.parseInt(arguments[1])).bind(PekkoServer::answer));
      default -> {
        keys = arguments[1];
        at(Integer.parseInt(arguments[0])).bind(PekkoServer::answer).toCompletableFuture().join();
        System.gc(); // Nobody keeps the binding, as in many programs.
        System.out.println("PekkoServer is up");
      }
    }
  }

  private static ServerBuilder at(int port) {
    return Http.get(system).newServerAt("127.0.0.1", port);
  }

  private static void fail(CompletionStage<?> attempt) throws InterruptedException {
    var failed = attempt.handle((result, failure) -> failure != null).toCompletableFuture();
    System.out.println("Failed: " + failed.join());
    Thread.sleep(2000); // An agent that took this for a start would speak by now.
    system.terminate();
  }

  private static CompletionStage<HttpResponse> answer(HttpRequest request) throws Exception {
    if (!request.getUri().path().equals("/PLANTED/second")) {
      return CompletableFuture.completedFuture(HttpResponse.create());
    }
    return at(0)
        .enableHttps(ConnectionContext.httpsServer(tls()))
        .adaptSettings(settings -> settings.withMaxConnections(2000))
        .bind(PekkoServer::answer)
        .thenApply(binding -> HttpResponse.create());
  }

  private static SSLContext tls() throws Exception {
    char[] password = "changeit".toCharArray();
    var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(KeyStore.getInstance(new File(keys), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context;
  }
}
