package embedded;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;

final class NettyProgram extends Embedding<Channel> {

  @Override
  Channel start(int port) throws Exception {
    return new ServerBootstrap()
        .group(new NioEventLoopGroup(1))
        .channel(NioServerSocketChannel.class)
        .childHandler(new ChannelInboundHandlerAdapter())
        .bind(HOST, port)
        .sync()
        .channel();
  }

  @Override
  void stop(Channel server) throws Exception {
    server.eventLoop().parent().shutdownGracefully().sync();
  }
}
