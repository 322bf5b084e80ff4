package planted;

import io.undertow.Handlers;
import io.undertow.Undertow;
import io.undertow.UndertowOptions;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.PathHandler;
import io.undertow.servlet.Servlets;
import io.undertow.servlet.api.DeploymentInfo;
import io.undertow.servlet.api.DeploymentManager;
import io.undertow.servlet.api.ServletContainer;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayDeque;
import java.util.Deque;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A program with an embedded Undertow that deploys and undeploys web applications on request. */
public final class UndertowServer {

  private static final PathHandler PATHS = Handlers.path();
  private static final ServletContainer CONTAINER = Servlets.defaultContainer();
  private static final Deque<DeploymentManager> DEPLOYED = new ArrayDeque<>();

  private static int port;
  private static String keys;
  private static Undertow server;
  private static Undertow second;

  private UndertowServer() {}

  /**
   * Starts the program.
   *
   * @param arguments {@code tool} to serve nothing; or a port and a key store. A second server has
   *     the next port
   */
  public static void main(String[] arguments) throws Exception {
    if (arguments[0].equals("tool")) {
      deploy(Servlets.deployment());
      System.out.println("The answer is 42");
      return;
    }
    port = Integer.parseInt(arguments[0]);
    keys = arguments.length > 1 ? arguments[1] : "";
    PATHS.addPrefixPath("/PLANTED", UndertowServer::does);
    server =
        Undertow.builder()
            .setIoThreads(2)
            .setWorkerThreads(7)
            .addHttpListener(port, "127.0.0.1")
            .setHandler(PATHS)
            .build();
    server.start();
    System.out.println("UndertowServer is up");
  }

  /** Has all that the first lacks, and shares its threads. */
  private static void startSecond() throws Exception {
    second =
        Undertow.builder()
            .setWorker(server.getWorker())
            .setServerOption(UndertowOptions.ENABLE_STATISTICS, true)
            .setServerOption(UndertowOptions.ENABLE_HTTP2, true)
            .addHttpListener(port + 1, "127.0.0.1")
            .addAjpListener(0, "127.0.0.1")
            .addHttpsListener(0, "127.0.0.1", tls(keys))
            .setHandler(PATHS)
            .build();
    second.start();
  }

  private static SSLContext tls(String file) throws Exception {
    char[] password = "changeit".toCharArray();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(Path.of(file))) {
      keys.load(in, password);
    }
    KeyManagerFactory managers =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(keys, password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context;
  }

  private static void does(HttpServerExchange exchange) throws Exception {
    if (exchange.isInIoThread()) {
      HttpHandler blocking = UndertowServer::does;
      exchange.dispatch(blocking);
      return;
    }
    switch (exchange.getRelativePath()) {
      case "/deploy" -> deploy(Servlets.deployment());
      case "/deploy-failing" -> {
        try {
          deploy(Servlets.deployment().addListener(Servlets.listener(Failing.class)));
        } catch (RuntimeException asItShould) {
          exchange.getResponseSender().send("failed");
        }
      }
      case "/undeploy" -> {
        DeploymentManager last = DEPLOYED.pop();
        last.stop();
        last.undeploy();
      }
      case "/second" -> startSecond();
      case "/no-second" -> second.stop();
      default -> exchange.setStatusCode(404);
    }
  }

  private static void deploy(DeploymentInfo application) throws Exception {
    String path = "/PLANTED-application-" + DEPLOYED.size();
    DeploymentManager manager =
        CONTAINER.addDeployment(
            application
                .setClassLoader(UndertowServer.class.getClassLoader())
                .setContextPath(path)
                .setDeploymentName(path)
                .addServlet(Servlets.servlet("PLANTED-servlet", Greeting.class).addMapping("/")));
    manager.deploy();
    PATHS.addPrefixPath(path, manager.start());
    DEPLOYED.push(manager);
  }

  /** Opens a session for each client. */
  public static final class Greeting extends HttpServlet {
    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
      request.getSession(true);
    }
  }

  /** Fails to start. */
  public static final class Failing implements ServletContextListener {
    @Override
    public void contextInitialized(ServletContextEvent event) {
      throw new IllegalStateException("PLANTED");
    }
  }
}
