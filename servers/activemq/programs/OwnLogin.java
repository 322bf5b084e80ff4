import org.apache.activemq.broker.BrokerPlugin;
import org.apache.activemq.broker.BrokerPluginSupport;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.ConnectionContext;
import org.apache.activemq.command.ConnectionInfo;

/**
 * Embeds a broker whose own plug-in demands a password, and stops its connector for STOMP.
 * Arguments: the ports for OpenWire and for STOMP.
 */
public final class OwnLogin extends BrokerPluginSupport {

  public static void main(String[] ports) throws Exception {
    var broker = new BrokerService();
    broker.setPersistent(false);
    broker.setUseJmx(false);
    broker.setPlugins(new BrokerPlugin[] {new OwnLogin()});
    broker.addConnector("tcp://127.0.0.1:" + ports[0]);
    var stomp = broker.addConnector("stomp://127.0.0.1:" + ports[1]);
    broker.start();
    stomp.stop();
    broker.waitUntilStopped();
  }

  @Override
  public void addConnection(ConnectionContext context, ConnectionInfo client) throws Exception {
    if (!"PLANTED-password".equals(client.getPassword())) {
      throw new SecurityException("wrong password");
    }
    super.addConnection(context, client);
  }
}
