package embedded;

import org.apache.catalina.Server;
import org.apache.catalina.startup.Tomcat;

final class TomcatProgram extends Embedding<Server> {

  @Override
  Server start(int port) throws Exception {
    var tomcat = new Tomcat();
    tomcat.setPort(port);
    tomcat.getConnector().setProperty("address", HOST);
    tomcat.start();
    return tomcat.getServer();
  }

  @Override
  void stop(Server server) throws Exception {
    server.stop();
    server.destroy();
  }
}
