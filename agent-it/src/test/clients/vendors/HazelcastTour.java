import com.example.program.Commands;
import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.RoutingMode;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.jet.pipeline.Pipeline;
import com.hazelcast.jet.pipeline.Sinks;
import com.hazelcast.jet.pipeline.test.TestSources;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Clients of a member: {@code connect ROUTING_MODE}, {@code leave}, and {@code use} for a bit of
 * everything.
 */
public final class HazelcastTour {

  public static void main(String[] arguments) {
    Deque<HazelcastInstance> clients = new ArrayDeque<>();
    Commands.serve(line -> {
      switch (line) {
        case "leave" -> clients.removeLast().shutdown();
        case "use" -> use(clients.getFirst());
        default -> {
          var config = new ClientConfig().setClusterName("PLANTED-cluster");
          var network = config.getNetworkConfig().addAddress(arguments[0]);
          network.getAutoDetectionConfig().setEnabled(false);
          network.getClusterRoutingConfig().setRoutingMode(RoutingMode.valueOf(line.split(" ")[1]));
          clients.add(HazelcastClient.newHazelcastClient(config));
        }
      }
    });
    HazelcastClient.shutdownAll();
  }

  /** Each kind gets another number, so that a comparison notices two that are swapped. */
  private static void use(HazelcastInstance client) {
    for (var name :
        List.of(
            "indexed-1", "indexed-2", "indexed-3", "evicting-1", "evicting-2", "cached", "gone")) {
      client.getMap("PLANTED-" + name).put("PLANTED-key", "PLANTED-value");
    }
    client.getMap("PLANTED-gone").destroy();
    for (var i = 0; i < 11; i++) {
      var name = "PLANTED-" + i;
      List<Runnable> kinds =
          List.of(
              () -> client.getSet(name).add(1),
              () -> client.getQueue(name).add(1),
              () -> client.getMultiMap(name).put(1, 1),
              () -> client.getList(name).add(1),
              () -> client.getRingbuffer(name).add(1),
              () -> client.getTopic(name).publish(1),
              () -> client.getReplicatedMap(name).put(1, 1),
              () -> client.getCardinalityEstimator(name).add(1),
              () -> client.getPNCounter(name).incrementAndGet(),
              () -> client.getFlakeIdGenerator(name).newId(),
              () -> client.getMap("PLANTED-indexed-1").values());
      kinds.subList(i, kinds.size()).forEach(Runnable::run);
    }
    client.getMap("PLANTED-indexed-2").entrySet();
    var pipeline = Pipeline.create();
    pipeline.readFrom(TestSources.items(1, 2)).writeTo(Sinks.noop());
    client.getJet().newJob(pipeline).join();
  }
}
