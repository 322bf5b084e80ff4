import org.apache.catalina.LifecycleException;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.startup.Tomcat;

/** About the smallest server in Java 8 that the agent knows, so that its cost shows the most. */
public class EmbeddedTomcat {

  public static void main(String[] unused) throws LifecycleException {
    Connector connector = new Connector();
    connector.setPort(0);
    connector.setProperty("address", "127.0.0.1");
    Tomcat tomcat = new Tomcat();
    tomcat.setBaseDir("base");
    tomcat.setConnector(connector);
    tomcat.addContext("", null);
    tomcat.start();
    System.out.println("started");
    tomcat.getServer().await();
  }
}
