import org.apache.ftpserver.ConnectionConfigFactory;
import org.apache.ftpserver.FtpServerFactory;
import org.apache.ftpserver.listener.ListenerFactory;

/** Starts Apache FtpServer with at most 37 logins, and keeps no reference to it. */
public class StartFtp {
  public static void main(String[] arguments) throws Exception {
    var limits = new ConnectionConfigFactory();
    limits.setMaxLogins(37);
    var loopback = new ListenerFactory();
    loopback.setServerAddress("127.0.0.1");
    loopback.setPort(0);
    var servers = new FtpServerFactory();
    servers.setConnectionConfig(limits.createConnectionConfig());
    servers.addListener("default", loopback.createListener());
    servers.createServer().start();
  }
}
