package dev.usagetelemetry.collector.opensearch;

import dev.usagetelemetry.collector.store.DayStore;
import dev.usagetelemetry.collector.store.NotStored;
import dev.usagetelemetry.collector.store.StoredMessage;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.JsonNodeFactory;

/** Writes an OpenSearch document for each node and day. A second one replaces the first. */
public final class DocumentWriter implements DayStore {

  private static final String DOCUMENT =
      """
      {"index":{"_index":"%1$s","_id":"%3$s-%4$s"}}
      {"product":"%2$s","day":"%3$s","node":"%4$s",%5$s}
      """;

  /** Has a message as pieces of text, if the index cannot take its fields. */
  static final String UNINDEXED = "unindexed";

  /**
   * In an index from an earlier template, each piece is a keyword, which has at most 32,766 bytes.
   */
  private static final int PIECE = 8_000;

  /** An index has one type for each name, and a limited number of names. */
  private static final Set<String> UNFIT =
      Set.of("mapper_parsing_exception", "illegal_argument_exception");

  private final Cluster cluster;

  public DocumentWriter(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Sends one request, and another for what the index cannot take. OpenSearch answers when its log
   * is on disk.
   */
  @Override
  public void store(LocalDate day, List<StoredMessage> messages)
      throws NotStored, IOException, InterruptedException {
    // Only the last of a node, or the second request could replace a later message.
    var last = new LinkedHashMap<List<Object>, StoredMessage>();
    messages.forEach(message -> last.put(List.of(message.product(), message.node()), message));
    try {
      var unfit = write(day, List.copyOf(last.values()), body -> "\"message\":" + body, UNFIT);
      write(day, unfit, DocumentWriter::asText, Set.of());
    } catch (Cluster.Refusal permanent) {
      throw permanent;
    } catch (IOException temporary) {
      throw new NotStored(String.valueOf(temporary.getMessage()), temporary);
    }
  }

  /** Returns the messages that have failed with one of some errors. */
  private List<StoredMessage> write(
      LocalDate day,
      List<StoredMessage> messages,
      UnaryOperator<String> content,
      Set<String> tolerated)
      throws IOException, InterruptedException {
    if (messages.isEmpty()) {
      return List.of(); // OpenSearch would refuse the request
    }
    var documents = new StringBuilder();
    for (var message : messages) {
      var index = Indices.of(message.product(), day);
      documents.append(
          DOCUMENT.formatted(
              index, message.product(), day, message.node(), content.apply(message.body())));
    }
    var items = cluster.post("/_bulk", documents.toString(), "/items").path("items");
    if (items.size() != messages.size()) {
      throw new IOException(
          "OpenSearch answered for " + items.size() + " of " + messages.size() + " messages");
    }
    var failed = new ArrayList<StoredMessage>();
    for (var at = 0; at < items.size(); at++) {
      var written = items.path(at).path("index");
      if (tolerated.contains(written.at("/error/type").asString(""))) {
        failed.add(messages.get(at));
      } else {
        Cluster.requireSuccess(written.path("status").asInt(0), written.path("error"));
      }
    }
    return List.copyOf(failed);
  }

  private static String asText(String body) {
    var pieces = JsonNodeFactory.instance.arrayNode();
    for (var from = 0; from < body.length(); from += PIECE) {
      pieces.add(body.substring(from, Math.min(body.length(), from + PIECE)));
    }
    return "\"" + UNINDEXED + "\":" + pieces;
  }

  /** Does nothing: OpenSearch needs no packing, and its administrator removes old documents. */
  @Override
  public void begin(LocalDate day) {}

  @Override
  public void close() {}
}
