import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import java.net.InetAddress;

/** Starts UnboundID's directory server with at most 37 connections, and keeps no reference. */
public class StartLdap {
  public static void main(String[] arguments) throws Exception {
    var config = new InMemoryDirectoryServerConfig("dc=example,dc=com");
    config.setMaxConnections(37);
    config.setListenerConfigs(
        InMemoryListenerConfig.createLDAPConfig("ldap", InetAddress.getLoopbackAddress(), 0, null));
    new InMemoryDirectoryServer(config).startListening();
  }
}
