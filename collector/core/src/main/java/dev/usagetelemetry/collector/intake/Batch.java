package dev.usagetelemetry.collector.intake;

import dev.usagetelemetry.collector.store.StoredMessage;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The messages in a request, in any format that the agent sends. The body tells the format, since
 * an agent may be given any URL.
 *
 * @param reply for when all of them are stored
 */
record Batch(List<StoredMessage> messages, Reply reply) {

  /** Half of what the store lets wait. */
  private static final int MOST = 1_000;

  /**
   * Reads a request. A bad message among good ones is left out, since no retry would mend it.
   *
   * @throws RefusedRequest if it has no good message
   */
  static Batch read(Post post, byte[] bytes, MessageReader reader) throws RefusedRequest {
    var body = parse(post, bytes, reader);
    var deliveries = open(post, body);
    if (deliveries.size() > MOST) {
      throw new RefusedRequest(413, "more than %,d messages in one request".formatted(MOST));
    }
    var messages = new ArrayList<StoredMessage>();
    var refused = new ArrayList<RefusedRequest>();
    for (var delivery : deliveries) {
      try {
        messages.add(reader.read(post.product(), post.named(), delivery));
      } catch (RefusedRequest bad) {
        refused.add(bad);
      }
    }
    if (messages.isEmpty() && !refused.isEmpty()) {
      throw refused.get(0);
    }
    return new Batch(messages, OtlpLogs.matches(body) ? OtlpLogs.reply(refused) : Reply.ACCEPTED);
  }

  private static JsonNode parse(Post post, byte[] bytes, MessageReader reader)
      throws RefusedRequest {
    var unpacked = Compression.unpack(post.encoding(), bytes);
    try {
      return JsonBody.parse(unpacked);
    } catch (RefusedRequest unreadable) {
      if (post.type().contains("protobuf")) {
        throw new RefusedRequest(415, "send OTLP as JSON, not as Protobuf");
      }
      throw post.product().isEmpty() || reader.knows(post.product())
          ? unreadable
          : RefusedRequest.unknownProduct();
    }
  }

  private static List<Delivery> open(Post post, JsonNode body) {
    if (OtlpLogs.matches(body)) {
      return OtlpLogs.open(body, post.key());
    } else if (CloudEvents.matches(body)) {
      return CloudEvents.open(body);
    }
    return List.of(new Delivery(CloudEvents.product(post.source()), post.key(), body));
  }
}
