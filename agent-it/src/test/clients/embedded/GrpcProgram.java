package embedded;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.net.InetSocketAddress;

final class GrpcProgram extends Embedding<Server> {

  @Override
  Server start(int port) throws Exception {
    return NettyServerBuilder.forAddress(new InetSocketAddress(HOST, port)).build().start();
  }

  @Override
  void stop(Server server) throws Exception {
    server.shutdown().awaitTermination();
  }
}
