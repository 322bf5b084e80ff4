import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import io.vertx.core.Vertx;

/** A Vert.x application with a member of Hazelcast 3, whose phone home is as it comes. */
public final class HazelcastInVertx {

  public static void main(String[] arguments) {
    var config = new Config().setProperty("hazelcast.socket.bind.any", "false");
    config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
    config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
    Hazelcast.newHazelcastInstance(config);
    Vertx.vertx()
        .createHttpServer()
        .requestHandler(request -> request.response().end())
        .listen(0, "127.0.0.1");
  }
}
