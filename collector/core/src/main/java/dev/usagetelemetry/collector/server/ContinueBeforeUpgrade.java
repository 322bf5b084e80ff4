package dev.usagetelemetry.collector.server;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Prevents the upgrade to HTTP/2 of a request that expects {@code 100 Continue}. Vert.x would
 * answer 101 first, against RFC 9110, 7.8, and curl then never sends the body. This is a transport
 * because Vert.x has no other hook before the upgrade.
 */
final class ContinueBeforeUpgrade extends NioTransport {

  /** Wraps this transport in the interface that Vert.x's builder takes. */
  static final class Choice implements Transport {

    private final ContinueBeforeUpgrade implementation = new ContinueBeforeUpgrade();

    @Override
    public String name() {
      return "nio";
    }

    @Override
    public boolean available() {
      return true;
    }

    @Override
    public @Nullable Throwable unavailabilityCause() {
      return null;
    }

    @Override
    public NioTransport implementation() {
      return implementation;
    }
  }

  @Override
  public void configure(TcpConfig config, boolean isDomainSocket, ServerBootstrap bootstrap) {
    super.configure(config, isDomainSocket, bootstrap);
    bootstrap.handler(
        new ChannelInboundHandlerAdapter() {
          @Override
          public void channelRead(ChannelHandlerContext context, Object accepted) {
            ((Channel) accepted).pipeline().addFirst(new FirstBytes());
            context.fireChannelRead(accepted);
          }
        });
  }

  /**
   * Passes on the first two bytes of a connection separately. They show Vert.x that a POST is not
   * HTTP/2's preface, so it adds its HTTP/1 decoder, and {@link FirstRequest} can be inserted
   * behind that before the request is decoded.
   */
  private static final class FirstBytes extends ChannelInboundHandlerAdapter {

    private int missing = 2;

    @Override
    public void channelRead(ChannelHandlerContext context, Object read) {
      var bytes = (ByteBuf) read;
      var first = Math.min(missing, bytes.readableBytes());
      missing -= first;
      context.fireChannelRead(bytes.readRetainedSlice(first));
      if (missing == 0) {
        var decoder = context.pipeline().context(HttpRequestDecoder.class);
        if (decoder != null) {
          context.pipeline().addAfter(decoder.name(), null, new FirstRequest());
        }
        context.pipeline().remove(this);
      }
      context.fireChannelRead(bytes);
    }
  }

  /**
   * Removes the {@code Upgrade} header from a connection's first request if it expects {@code 100
   * Continue}. Later requests cannot be upgraded anyway.
   */
  private static final class FirstRequest extends ChannelInboundHandlerAdapter {

    @Override
    public void channelRead(ChannelHandlerContext context, Object read) {
      if (read instanceof HttpRequest request && HttpUtil.is100ContinueExpected(request)) {
        request.headers().remove(HttpHeaderNames.UPGRADE);
      }
      context.pipeline().remove(this);
      context.fireChannelRead(read);
    }
  }
}
