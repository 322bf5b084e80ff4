package planted;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** An HTTP server that opens and closes a second port on request, and two tools. */
public final class NettyServer {

  private static final EventLoopGroup THREADS = new NioEventLoopGroup(1);

  /** The channels that share the second port. */
  private static final List<Channel> SECOND = new ArrayList<>();

  private NettyServer() {}

  /**
   * Starts the program.
   *
   * @param arguments a port; or {@code client} and a port; or {@code probe}, to listen for a moment
   *     and then work for longer than the agent waits
   */
  public static void main(String[] arguments) throws Exception {
    switch (arguments[0]) {
      case "client" -> {
        var client = new Bootstrap().group(THREADS).channel(NioSocketChannel.class);
        client.handler(new ChannelInboundHandlerAdapter());
        var attempt = client.connect("127.0.0.1", Integer.parseInt(arguments[1])).await();
        System.out.println("Connected: " + attempt.isSuccess());
        System.exit(0);
      }
      case "probe" -> {
        server(THREADS, NioServerSocketChannel.class).bind("127.0.0.1", 0).sync().channel().close();
        Thread.sleep(13_000);
        System.out.println("There is a free port");
        System.exit(0);
      }
      default -> {
        var port = Integer.parseInt(arguments[0]);
        server(THREADS, NioServerSocketChannel.class).bind("127.0.0.1", port).sync();
        System.out.println("NettyServer is up");
      }
    }
  }

  private static ServerBootstrap server(
      EventLoopGroup threads, Class<? extends ServerChannel> transport) {
    return new ServerBootstrap()
        .group(threads)
        .channel(transport)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                channel.pipeline().addLast(new HttpServerCodec(), new Commands());
              }
            });
  }

  private static final class Commands extends SimpleChannelInboundHandler<HttpRequest> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpRequest request) {
      if (request.uri().equals("/PLANTED/second")) {
        var epoll = server(new EpollEventLoopGroup(1), EpollServerSocketChannel.class);
        epoll.option(EpollChannelOption.SO_REUSEPORT, true);
        for (int i = 0, port = 0; i < 3; i++) {
          var channel = epoll.bind("127.0.0.1", port).syncUninterruptibly().channel();
          port = ((InetSocketAddress) channel.localAddress()).getPort();
          SECOND.add(channel);
        }
      } else {
        SECOND.forEach(Channel::close);
      }
      context
          .writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK))
          .addListener(ChannelFutureListener.CLOSE);
    }
  }
}
