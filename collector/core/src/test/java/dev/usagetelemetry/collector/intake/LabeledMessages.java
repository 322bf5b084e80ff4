package dev.usagetelemetry.collector.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.StoredMessage;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;

/** Reads messages with their service's label, as the intake of one's own fleet does. */
public final class LabeledMessages {

  private final MessageReader reader;

  /** For messages that arrive at one moment. */
  public LabeledMessages(Products products, Instant arrival) {
    var metrics = new SimpleMeterRegistry();
    var labels = new ServiceLabels(true, metrics, Clock.fixed(arrival, ZoneOffset.UTC));
    this.reader = new MessageReader(products, new UnknownFields(metrics), labels);
  }

  public StoredMessage read(String product, String service, String message) throws RefusedRequest {
    var delivery = new Delivery("", null, JsonBody.parse(message.getBytes(UTF_8)));
    return reader.read(product, product, service, delivery);
  }
}
