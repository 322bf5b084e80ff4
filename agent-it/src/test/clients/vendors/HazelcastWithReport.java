import com.hazelcast.client.impl.ClientEndpointStatisticsManagerImpl;
import com.hazelcast.client.impl.ClientEngineImpl;
import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.util.phonehome.Metric;
import com.hazelcast.internal.util.phonehome.MetricsCollectionContext;
import com.hazelcast.internal.util.phonehome.MetricsProvider;
import com.hazelcast.internal.util.phonehome.PhoneHome;
import java.util.List;
import java.util.Scanner;

/**
 * Runs a member, and prints the values of its own phone home for each line of input.
 *
 * <p>The member schedules its sender only while it starts, so the switch is off until then. It is
 * on by the time the agent reads it.
 */
public final class HazelcastWithReport {

  private static final String SWITCH = "hazelcast.phone.home.enabled";

  /** It asks the metadata services of clouds, also when nothing is to be sent. */
  private static final String CONNECTS = "CloudInfoProvider";

  public static void main(String[] arguments) throws Exception {
    System.setProperty(SWITCH, "false");
    LifecycleListener turnOn =
        event -> {
          if (event.getState() == LifecycleState.STARTED) {
            System.setProperty(SWITCH, "true");
          }
        };
    var member =
        Hazelcast.newHazelcastInstance(Config.load().addListenerConfig(new ListenerConfig(turnOn)));
    var node = ((HazelcastInstanceProxy) member).getOriginal().node;
    var phoneHome = node.nodeEngine.getPhoneHome();
    if (field(phoneHome, "phoneHomeFuture") != null) {
      System.out.println("Hazelcast's own sender is on");
      System.exit(1);
    }
    // What the member does itself if the switch is on from the start.
    ((ClientEngineImpl) node.clientEngine)
        .setEndpointStatisticsManager(new ClientEndpointStatisticsManagerImpl());
    System.out.println("the server is up");
    var printer =
        new MetricsCollectionContext() {
          @Override
          public void collect(Metric metric, Object value) {
            System.out.println("own " + metric.getQueryParameter() + "=" + value);
          }
        };
    for (var lines = new Scanner(System.in); lines.hasNextLine(); lines.nextLine()) {
      for (var provider : (List<?>) field(phoneHome, "metricsProviders")) {
        if (!provider.getClass().getSimpleName().equals(CONNECTS)) {
          ((MetricsProvider) provider).provideMetrics(node, printer);
        }
      }
      System.out.println("end of the report");
    }
    System.exit(0);
  }

  private static Object field(PhoneHome phoneHome, String name) throws Exception {
    var field = PhoneHome.class.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(phoneHome);
  }
}
