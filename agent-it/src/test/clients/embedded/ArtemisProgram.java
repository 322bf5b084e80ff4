package embedded;

import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;

final class ArtemisProgram extends Embedding<ActiveMQServer> {

  @Override
  ActiveMQServer start(int port) throws Exception {
    var configuration = new ConfigurationImpl().setSecurityEnabled(false);
    configuration.addAcceptorConfiguration("tcp", "tcp://" + HOST + ":" + port);
    var server = ActiveMQServers.newActiveMQServer(configuration, false);
    server.start();
    return server;
  }

  @Override
  void stop(ActiveMQServer server) throws Exception {
    server.stop();
  }
}
