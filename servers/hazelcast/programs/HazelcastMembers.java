import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.locks.LockSupport;

/**
 * A program with a member whose phone home is as it comes. The line {@code stay} starts another
 * member, whose phone home is off; after {@code go}, such a member has come and gone.
 */
public final class HazelcastMembers {

  public static void main(String[] arguments) throws Exception {
    Hazelcast.newHazelcastInstance(alone());
    var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (var line = lines.readLine(); line != null; line = lines.readLine()) {
      if (line.equals("go")) {
        withoutPhoneHome().shutdown();
        collectGarbageFromNowOn();
      } else {
        withoutPhoneHome();
      }
      System.out.println("Done: " + line);
    }
  }

  private static HazelcastInstance withoutPhoneHome() {
    return Hazelcast.newHazelcastInstance(
        alone().setProperty("hazelcast.phone.home.enabled", "false"));
  }

  /** The threads of a member hold it for a moment after its shutdown. */
  private static void collectGarbageFromNowOn() {
    var collector =
        new Thread(() -> {
          while (true) {
            System.gc();
            LockSupport.parkNanos(1_000_000_000L);
          }
        });
    collector.setDaemon(true);
    collector.start();
  }

  private static Config alone() {
    var config = new Config().setProperty("hazelcast.socket.bind.any", "false");
    config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
    config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
    config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
    return config;
  }
}
