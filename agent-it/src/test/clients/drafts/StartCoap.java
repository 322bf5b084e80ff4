import java.net.InetSocketAddress;
import org.eclipse.californium.core.CoapServer;
import org.eclipse.californium.core.config.CoapConfig;
import org.eclipse.californium.core.network.CoapEndpoint;
import org.eclipse.californium.elements.config.Configuration;
import org.eclipse.californium.elements.config.UdpConfig;

/** Starts Californium with two endpoints, and keeps no reference to it. */
public class StartCoap {
  public static void main(String[] arguments) {
    CoapConfig.register();
    UdpConfig.register();
    var configuration = Configuration.createStandardWithoutFile();
    var server = new CoapServer(configuration);
    for (var i = 0; i < 2; i++) {
      server.addEndpoint(
          new CoapEndpoint.Builder()
              .setConfiguration(configuration)
              .setInetSocketAddress(new InetSocketAddress("127.0.0.1", 0))
              .build());
    }
    server.start();
  }
}
