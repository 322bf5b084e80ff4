package dev.usagetelemetry.collector.opensearch;

import dev.usagetelemetry.collector.store.DayStore;
import dev.usagetelemetry.collector.store.NotStored;
import dev.usagetelemetry.collector.store.StoredMessage;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;

/** Writes an OpenSearch document for each node and day. A second one replaces the first. */
public final class DocumentWriter implements DayStore {

  private static final String DOCUMENT =
      """
      {"index":{"_index":"%1$s","_id":"%3$s-%4$s"}}
      {"product":"%2$s","day":"%3$s","node":"%4$s","message":%5$s}
      """;

  private final Cluster cluster;

  public DocumentWriter(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Sends one request. OpenSearch answers when its log is on disk. */
  @Override
  public void store(LocalDate day, List<StoredMessage> messages)
      throws NotStored, IOException, InterruptedException {
    if (messages.isEmpty()) {
      return; // which OpenSearch would refuse
    }
    var documents = new StringBuilder();
    for (var message : messages) {
      var index = Indices.of(message.product(), day);
      documents.append(
          DOCUMENT.formatted(index, message.product(), day, message.node(), message.body()));
    }
    try {
      var items = cluster.post("/_bulk", documents.toString(), "/items").path("items");
      if (items.size() != messages.size()) {
        throw new IOException(
            "OpenSearch answered for " + items.size() + " of " + messages.size() + " messages");
      }
      for (var item : items) {
        var written = item.path("index");
        Cluster.requireSuccess(written.path("status").asInt(0), written.path("error"));
      }
    } catch (Cluster.Refusal permanent) {
      throw permanent;
    } catch (IOException temporary) {
      throw new NotStored(String.valueOf(temporary.getMessage()), temporary);
    }
  }

  /** Does nothing: OpenSearch needs no packing, and its administrator removes old documents. */
  @Override
  public void begin(LocalDate day) {}

  @Override
  public void close() {}
}
