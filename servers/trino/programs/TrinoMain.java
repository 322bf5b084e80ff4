import io.trino.server.Server;

/** Does the same as the main class of the distribution, which is in no published jar. */
public final class TrinoMain {

  private TrinoMain() {}

  public static void main(String[] version) {
    new Server().start(version[0]);
  }
}
