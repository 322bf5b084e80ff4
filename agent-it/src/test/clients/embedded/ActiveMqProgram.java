package embedded;

import org.apache.activemq.broker.BrokerService;

final class ActiveMqProgram extends Embedding<BrokerService> {

  @Override
  BrokerService start(int port) throws Exception {
    var server = new BrokerService();
    server.setPersistent(false);
    server.setUseJmx(false);
    server.addConnector("tcp://" + HOST + ":" + port);
    server.start();
    return server;
  }

  @Override
  void stop(BrokerService server) throws Exception {
    server.stop();
  }
}
