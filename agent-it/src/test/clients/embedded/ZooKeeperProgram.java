package embedded;

import java.io.File;
import java.net.InetSocketAddress;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

final class ZooKeeperProgram extends Embedding<ZooKeeperServer> {

  @Override
  ZooKeeperServer start(int port) throws Exception {
    var server = new ZooKeeperServer(new File("data"), new File("data"), 2000);
    ServerCnxnFactory.createFactory(new InetSocketAddress(HOST, port), 10).startup(server);
    return server;
  }

  @Override
  void stop(ZooKeeperServer server) throws Exception {
    server.getServerCnxnFactory().shutdown();
  }
}
