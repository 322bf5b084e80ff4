package embedded;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;

final class NettyEpollProgram extends Embedding<Channel> {

  @Override
  Channel start(int port) throws Exception {
    return new ServerBootstrap()
        .group(new EpollEventLoopGroup(1))
        .channel(EpollServerSocketChannel.class)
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
