package planted;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;

/** A member of Hazelcast 3, alone on the loopback interface. */
public final class OldHazelcast {

  private OldHazelcast() {}

  public static void main(String[] arguments) {
    Config config =
        new Config()
            .setProperty("hazelcast.phone.home.enabled", "false")
            .setProperty("hazelcast.socket.bind.any", "false");
    config.getNetworkConfig().setPort(0).getJoin().getMulticastConfig().setEnabled(false);
    config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
    Hazelcast.newHazelcastInstance(config);
    System.out.println("It runs");
  }
}
