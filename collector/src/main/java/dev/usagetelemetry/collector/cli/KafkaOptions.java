package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.kafka.ClientSettings;
import dev.usagetelemetry.collector.kafka.Plugins;
import dev.usagetelemetry.collector.kafka.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

final class KafkaOptions {

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description =
          "Properties for Kafka's client, such as security.protocol and sasl.jaas.config, in the"
              + " file that Kafka's own tools take.")
  private @Nullable Path file;

  @Option(
      names = "--kafka-jars",
      paramLabel = "JAR|DIR",
      description = "A jar, or a folder of jars, with classes that --command-config names.")
  private List<Path> jars = List.of();

  /**
   * Returns the Kafka client settings for a topic that is given as {@code kafka:HOST:PORT/TOPIC}.
   */
  ClientSettings settings(String topic) throws IOException {
    return ClientSettings.of(Topic.of(topic), file, Plugins.in(jars));
  }
}
