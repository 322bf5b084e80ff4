import io.netty.bootstrap.Bootstrap;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;

/** A worker that has a framework only as its client, and opens no port. */
public class NettyWorker {
  public static void main(String[] arguments) throws Exception {
    new Bootstrap().group(new NioEventLoopGroup(1)).channel(NioSocketChannel.class);
    Thread.sleep(600_000);
  }
}
