import com.example.program.Commands;
import java.util.HashMap;
import java.util.Map;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/**
 * Uses a RocketMQ: {@code send TOPIC}, {@code subscribe TOPIC GROUP}, {@code leave GROUP}, {@code
 * drop GROUP}. Its producer traces messages. {@code registered PREFIX} fails unless the broker
 * knows a group of producers with such a name.
 */
public final class RocketMqClient {

  private static final Map<String, DefaultMQPushConsumer> CONSUMERS = new HashMap<>();

  /** The client's default of three seconds is too short for a new server on a busy machine. */
  private static final int TIMEOUT_MILLIS = 20_000;

  private RocketMqClient() {}

  public static void main(String[] addresses) throws Exception {
    var producer = new DefaultMQProducer("PLANTED-producers", true, null);
    producer.setNamesrvAddr(addresses[0]);
    producer.setMqClientApiTimeout(TIMEOUT_MILLIS);
    producer.start();
    var admin = new DefaultMQAdminExt(TIMEOUT_MILLIS);
    admin.setNamesrvAddr(addresses[0]);
    admin.start();
    Commands.serve(line -> run(line.split(" "), producer, admin, addresses));
  }

  private static void run(
      String[] words, DefaultMQProducer producer, DefaultMQAdminExt admin, String[] addresses)
      throws Exception {
    switch (words[0]) {
      case "send" -> producer.send(new Message(words[1], new byte[1]), TIMEOUT_MILLIS);
      case "subscribe" -> {
        var consumer = new DefaultMQPushConsumer(words[2]);
        consumer.setNamesrvAddr(addresses[0]);
        consumer.setMqClientApiTimeout(TIMEOUT_MILLIS);
        consumer.subscribe(words[1], "*");
        MessageListenerConcurrently accept =
            (messages, context) -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        consumer.registerMessageListener(accept);
        consumer.start();
        CONSUMERS.put(words[2], consumer);
      }
      case "leave" -> CONSUMERS.remove(words[1]).shutdown();
      case "drop" -> admin.deleteSubscriptionGroup(addresses[1], words[1], true);
      case "registered" ->
          admin.getAllProducerInfo(addresses[1]).getData().keySet().stream()
              .filter(group -> group.startsWith(words[1]))
              .findAny()
              .orElseThrow();
      default -> throw new IllegalArgumentException(words[0]);
    }
  }
}
