package planted;

import com.sun.net.httpserver.HttpServer;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.HandlerRegistry;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCredentials;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.TlsServerCredentials;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionService;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.grpc.util.MutableHandlerRegistry;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.KeyStore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;

/** A gRPC server without generated code. Takes commands over HTTP on the port after its own. */
public final class GrpcServer {

  private static final MethodDescriptor<byte[], byte[]> ECHO = method("Echo", MethodType.UNARY);
  private static final MethodDescriptor<byte[], byte[]> WATCH =
      method("Watch", MethodType.SERVER_STREAMING);

  private static ManagedChannel channel;
  private static Server first;
  private static Server secure;
  private static Server okHttp;

  private GrpcServer() {}

  /**
   * Starts the program.
   *
   * @param arguments {@code tool} to call a server in this process and end; or a port and a key
   *     store for TLS
   */
  public static void main(String[] arguments) throws Exception {
    if (arguments[0].equals("tool")) {
      Server server = InProcessServerBuilder.forName("PLANTED").addService(service()).build();
      server.start();
      System.out.println(
          "The answer is " + echo(InProcessChannelBuilder.forName("PLANTED").build()));
      server.shutdown().awaitTermination();
      System.exit(0);
    }
    int port = Integer.parseInt(arguments[0]);
    try {
      first = serve(NettyServerBuilder.forAddress(loopback(port)));
    } catch (IOException taken) {
      System.out.println(taken.getMessage());
      System.exit(1);
    }
    HttpServer commands = HttpServer.create(loopback(port + 1), 0);
    commands.createContext(
        "/PLANTED/",
        exchange -> {
          int status = does(exchange.getRequestURI().getPath(), port, arguments) ? 200 : 500;
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    commands.start();
    System.out.println("GrpcServer is up");
  }

  private static Server serve(ServerBuilder<?> builder) throws IOException {
    return builder.addService(service()).build().start();
  }

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  /** A server with TLS, gRPC's own services in a registry, and every kind of method. */
  private static Server serveSecurely(String keys) throws Exception {
    ServerServiceDefinition.Builder others = ServerServiceDefinition.builder("PLANTED.Service");
    for (MethodType type : MethodType.values()) {
      others.addMethod(
          method(type.name(), type), (call, headers) -> new ServerCall.Listener<>() {});
    }
    MutableHandlerRegistry changing = new MutableHandlerRegistry();
    changing.addService(new HealthStatusManager().getHealthService());
    changing.addService(ProtoReflectionService.newInstance());
    return io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder.forAddress(
            loopback(0), credentials(keys))
        .addService(others.build())
        .fallbackHandlerRegistry(changing)
        .build()
        .start();
  }

  /** Answers calls of any service, as a proxy does, and lists none. */
  private static final class AnyService extends HandlerRegistry {
    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String name, String authority) {
      return ServerMethodDefinition.create(ECHO, ServerCalls.asyncUnaryCall(GrpcServer::answer));
    }
  }

  /** By reflection, since only one test has this library. */
  private static ServerBuilder<?> okHttp(ServerCredentials credentials) throws Exception {
    return (ServerBuilder<?>)
        Class.forName("io.grpc.okhttp.OkHttpServerBuilder")
            .getMethod("forPort", SocketAddress.class, ServerCredentials.class)
            .invoke(null, loopback(0), credentials);
  }

  private static boolean does(String path, int port, String[] arguments) {
    try {
      switch (path) {
        case "/PLANTED/call":
          channel =
              Grpc.newChannelBuilder("127.0.0.1:" + port, InsecureChannelCredentials.create())
                  .build();
          return echo(channel).equals("42");
        case "/PLANTED/leave":
          return channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
        case "/PLANTED/tls":
          secure = serveSecurely(arguments[1]);
          return true;
        case "/PLANTED/no-tls":
          return secure.shutdown().awaitTermination(10, TimeUnit.SECONDS);
        case "/PLANTED/proxy":
          serve(
              NettyServerBuilder.forAddress(loopback(0)).fallbackHandlerRegistry(new AnyService()));
          return true;
        case "/PLANTED/okhttp":
          okHttp = serve(okHttp(credentials(arguments[1])));
          return true;
        case "/PLANTED/no-first":
          return first.shutdown().awaitTermination(10, TimeUnit.SECONDS);
        default:
          return false;
      }
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static ServerCredentials credentials(String file) throws Exception {
    char[] password = "changeit".toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(KeyStore.getInstance(new File(file), password), password);
    return TlsServerCredentials.newBuilder().keyManager(keys.getKeyManagers()).build();
  }

  private static String echo(ManagedChannel to) {
    return new String(
        ClientCalls.blockingUnaryCall(to, ECHO, CallOptions.DEFAULT, "42".getBytes()));
  }

  private static ServerServiceDefinition service() {
    return ServerServiceDefinition.builder("PLANTED.Service")
        .addMethod(ECHO, ServerCalls.asyncUnaryCall(GrpcServer::answer))
        .addMethod(WATCH, ServerCalls.asyncServerStreamingCall(GrpcServer::answer))
        .build();
  }

  private static void answer(byte[] request, StreamObserver<byte[]> to) {
    to.onNext(request);
    to.onCompleted();
  }

  private static MethodDescriptor<byte[], byte[]> method(String name, MethodType type) {
    return MethodDescriptor.<byte[], byte[]>newBuilder(new Bytes(), new Bytes())
        .setType(type)
        .setFullMethodName("PLANTED.Service/" + name)
        .build();
  }

  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return stream.readAllBytes();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  }
}
