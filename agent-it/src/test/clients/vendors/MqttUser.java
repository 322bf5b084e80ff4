import com.example.program.Commands;
import java.util.ArrayDeque;
import java.util.Deque;
import org.eclipse.paho.client.mqttv3.MqttClient;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;

/**
 * Clients of a broker: {@code connect 3} for MQTT 3.1, {@code connect 4} for 3.1.1, {@code leave}.
 */
public final class MqttUser {

  public static void main(String[] arguments) {
    Deque<MqttClient> clients = new ArrayDeque<>();
    Commands.serve(line -> {
      if (line.equals("leave")) {
        clients.removeLast().disconnect();
        return;
      }
      var options = new MqttConnectOptions();
      options.setMqttVersion(Integer.parseInt(line.split(" ")[1]));
      var client =
          new MqttClient(arguments[0], "PLANTED-" + clients.size(), new MemoryPersistence());
      client.connect(options);
      client.publish("PLANTED/topic", new byte[] {1}, 1, true);
      clients.add(client);
    });
    System.exit(0);
  }
}
