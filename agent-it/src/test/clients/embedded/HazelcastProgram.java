package embedded;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.LifecycleService;

final class HazelcastProgram extends Embedding<LifecycleService> {

  @Override
  LifecycleService start(int port) throws Exception {
    var config = new Config();
    config.setProperty("hazelcast.phone.home.enabled", "false");
    config.setProperty("hazelcast.socket.bind.any", "false");
    var network = config.getNetworkConfig().setPort(port);
    network.getInterfaces().setEnabled(true).addInterface(HOST);
    network.getJoin().getAutoDetectionConfig().setEnabled(false);
    network.getJoin().getMulticastConfig().setEnabled(false);
    return Hazelcast.newHazelcastInstance(config).getLifecycleService();
  }

  @Override
  void stop(LifecycleService server) throws Exception {
    server.shutdown();
  }
}
