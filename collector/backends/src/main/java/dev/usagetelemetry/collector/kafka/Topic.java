package dev.usagetelemetry.collector.kafka;

import java.util.regex.Pattern;

/**
 * A Kafka topic as the command line names it: {@code kafka:HOST:PORT,HOST:PORT/TOPIC}.
 *
 * @param brokers the comma-separated bootstrap servers
 */
public record Topic(String brokers, String name) {

  private static final Pattern WRITTEN =
      Pattern.compile("kafka:([^/,]+:\\d+(?:,[^/,]+:\\d+)*)/([A-Za-z0-9._-]{1,249})");

  public static Topic of(String text) {
    var written = WRITTEN.matcher(text);
    if (!written.matches()) {
      throw new IllegalArgumentException(text + " does not match kafka:HOST:PORT,HOST:PORT/TOPIC");
    }
    return new Topic(written.group(1), written.group(2));
  }
}
