package embedded;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Time;

final class KafkaProgram extends Embedding<KafkaRaftServer> {

  private static final String SETTINGS =
      """
      process.roles=broker,controller
      node.id=1
      listeners=PLAINTEXT://%1$s:%2$s,CONTROLLER://%1$s:%3$s
      controller.listener.names=CONTROLLER
      controller.quorum.voters=1@%1$s:%3$s
      log.dirs=data
      log.cleaner.dedupe.buffer.size=2000000
      """;

  @Override
  KafkaRaftServer start(int port) throws Exception {
    var text = SETTINGS.formatted(HOST, port, port + 1);
    Files.writeString(Path.of("kafka.properties"), text);
    var format = "format -t Q2hyb25pY2xlU3RvcmUxMg -c kafka.properties";
    StorageTool.execute(format.split(" "), System.out);
    var settings = new Properties();
    settings.load(new StringReader(text));
    var server = new KafkaRaftServer(KafkaConfig.fromProps(settings), Time.SYSTEM);
    server.startup();
    return server;
  }

  @Override
  void stop(KafkaRaftServer server) throws Exception {
    server.shutdown();
    server.awaitShutdown();
  }
}
