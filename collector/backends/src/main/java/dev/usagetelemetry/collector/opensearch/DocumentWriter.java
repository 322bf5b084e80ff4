package dev.usagetelemetry.collector.opensearch;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.store.DayStore;
import dev.usagetelemetry.collector.store.NotStored;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.store.TopicRecord;
import dev.usagetelemetry.collector.topic.TopicStore;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;

/**
 * Writes an OpenSearch document for each message. It never replaces a document, so a repeated
 * message counts once, and cannot restore data that an administrator has removed.
 */
public final class DocumentWriter implements DayStore, TopicStore {

  /**
   * The document's field for the message's offset in its Kafka partition, which orders a node's
   * messages.
   */
  static final String OFFSET = "offset";

  private static final String DOCUMENT =
      """
      {"create":{"_index":"%s","_id":"%s"}}
      {"product":"%s","day":"%s","node":"%s","offset":%d,%s}
      """;

  private static final int EXISTS = 409;

  /**
   * The size up to which messages share a bulk request. It is below the default limit of nginx,
   * since a proxy may drop the connection of a larger request without an answer.
   */
  private static final int MAX_REQUEST_BYTES = 1_000_000;

  /**
   * The document's field that holds the message as chunks of plain text, if its fields do not fit
   * the index's mapping.
   */
  static final String UNINDEXED = "unindexed";

  /**
   * The number of characters in each chunk of a message that is stored as plain text. In an index
   * from an earlier template, each chunk is a keyword, which may have at most 32,766 bytes.
   */
  private static final int CHUNK_LENGTH = 8_000;

  /**
   * The error types for a message that does not fit an index, which allows one type for each field
   * name and a limited number of fields.
   */
  private static final Set<String> MAPPING_ERRORS =
      Set.of("mapper_parsing_exception", "illegal_argument_exception");

  private final Cluster cluster;

  public DocumentWriter(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void store(LocalDate day, List<StoredMessage> messages)
      throws NotStored, IOException, InterruptedException {
    store(
        IntStream.range(0, messages.size())
            .mapToObj(at -> new TopicRecord("", at, day, messages.get(at)))
            .toList());
  }

  /**
   * Writes the messages in bulk. Those that do not fit the index's mapping are then stored as plain
   * text. OpenSearch responds only when its log is on disk.
   */
  @Override
  public void store(List<TopicRecord> records) throws NotStored, IOException, InterruptedException {
    try {
      var unfit = write(records, body -> "\"message\":" + body, MAPPING_ERRORS);
      write(unfit, DocumentWriter::asText, Set.of());
    } catch (Cluster.Refusal permanent) {
      throw permanent;
    } catch (IOException temporary) {
      throw new NotStored(String.valueOf(temporary.getMessage()), temporary);
    }
  }

  /**
   * Writes the messages, and returns those that failed with a {@code tolerated} error type. A
   * request that is too large is split in halves.
   */
  private List<TopicRecord> write(
      List<TopicRecord> messages, UnaryOperator<String> content, Set<String> tolerated)
      throws IOException, InterruptedException {
    if (messages.isEmpty()) {
      return List.of(); // OpenSearch refuses an empty bulk request.
    }
    var documents = new StringBuilder();
    for (var record : messages) {
      var message = record.message();
      documents.append(
          DOCUMENT.formatted(
              Indices.of(message.product(), record.day()),
              id(record),
              message.product(),
              record.day(),
              message.node(),
              record.offset(),
              content.apply(message.body())));
    }
    var body = documents.toString();
    if (messages.size() == 1 || body.getBytes(UTF_8).length <= MAX_REQUEST_BYTES) {
      try {
        return unwritten(messages, cluster.post("/_bulk", body, "/items").path("items"), tolerated);
      } catch (Cluster.TooLarge refused) {
        if (messages.size() == 1) {
          throw refused;
        }
      }
    }
    var half = messages.size() / 2;
    var failed = new ArrayList<>(write(messages.subList(0, half), content, tolerated));
    failed.addAll(write(messages.subList(half, messages.size()), content, tolerated));
    return List.copyOf(failed);
  }

  /**
   * Returns the messages whose item in a bulk response has a {@code tolerated} error type. A
   * document that already exists counts as written.
   */
  private static List<TopicRecord> unwritten(
      List<TopicRecord> messages, JsonNode items, Set<String> tolerated) throws IOException {
    if (items.size() != messages.size()) {
      throw new IOException(
          "OpenSearch answered for " + items.size() + " of " + messages.size() + " messages");
    }
    var failed = new ArrayList<TopicRecord>();
    for (var at = 0; at < items.size(); at++) {
      var written = items.path(at).valueStream().findFirst().orElse(MissingNode.getInstance());
      if (tolerated.contains(written.at("/error/type").asString(""))) {
        failed.add(messages.get(at));
      } else if (written.path("status").asInt(0) != EXISTS) {
        Cluster.requireSuccess(written.path("status").asInt(0), written.path("error"));
      }
    }
    return List.copyOf(failed);
  }

  /**
   * Returns the document id: a digest of the day, the node and the content. A repeated message gets
   * the same id, and the id reveals nothing after an administrator has emptied the document.
   */
  private static UUID id(TopicRecord record) {
    var message = record.message();
    return UUID.nameUUIDFromBytes(
        (record.day() + " " + message.node() + " " + message.content()).getBytes(UTF_8));
  }

  private static String asText(String body) {
    var pieces = JsonNodeFactory.instance.arrayNode();
    for (var from = 0; from < body.length(); from += CHUNK_LENGTH) {
      pieces.add(body.substring(from, Math.min(body.length(), from + CHUNK_LENGTH)));
    }
    return "\"" + UNINDEXED + "\":" + pieces;
  }

  /**
   * Does nothing, because OpenSearch needs no conversion of past days, and its administrator
   * removes old documents.
   */
  @Override
  public void begin(LocalDate day) {}

  @Override
  public void close() {}
}
