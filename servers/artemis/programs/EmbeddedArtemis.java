import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.spi.core.security.ActiveMQJAASSecurityManager;

/** A program with an embedded broker. Argument: URL of the configuration. */
class EmbeddedArtemis {

  public static void main(String[] arguments) throws Exception {
    var broker = new EmbeddedActiveMQ().setConfigResourcePath(arguments[0]);
    broker.setSecurityManager(new ActiveMQJAASSecurityManager("activemq"));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(broker)));
    broker.start();
  }

  private static void stop(EmbeddedActiveMQ broker) {
    try {
      broker.stop();
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
  }
}
