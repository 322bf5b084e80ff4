package dev.usagetelemetry.collector.intake;

import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.StoredMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * The messages in a request, in any format that the agent or a relay sends. The body tells the
 * format, since an agent may be given any URL.
 *
 * @param reply for when all of them are stored
 */
record Batch(List<StoredMessage> messages, Reply reply) {

  /** OpenTelemetry's Collector passes a batch on when it has reached 8,192 records. */
  private static final int MOST = 10_000;

  private static final String FOREIGN = "not a message of usage telemetry";

  /**
   * Reads a request. A bad message among good ones is left out, since no retry would mend it.
   *
   * @param held counts the unpacked body, which is about as long as the messages in it
   * @param leftOut gets the reason of each bad message, except the one that is thrown
   * @throws RefusedRequest if it has bad messages only
   */
  static Batch read(
      Post post,
      byte[] bytes,
      MessageReader reader,
      HeldBytes held,
      Consumer<RefusedRequest> leftOut)
      throws RefusedRequest {
    var unpacked = Compression.unpack(post, bytes, held);
    var json = JsonBody.withoutMark(unpacked);
    if (post.isProtobuf() && !JsonBody.beginsAsObject(json)) {
      return ofLogs(
          OtlpProtobuf.INSTANCE,
          new Slice(unpacked, 0, unpacked.length),
          post,
          reader,
          held,
          leftOut);
    } else if (OtlpJson.matches(json)) {
      return ofLogs(OtlpJson.INSTANCE, json, post, reader, held, leftOut);
    }
    var body = parse(post, unpacked, reader);
    if (post.isAtLogsPath() && body.isEmpty()) {
      return new Batch(List.of(), OtlpJson.INSTANCE.success(0, ""));
    }
    return new Batch(messages(open(post, body), post, reader, held, leftOut), Reply.ACCEPTED);
  }

  private static Batch ofLogs(
      OtlpEncoding encoding,
      Slice body,
      Post post,
      MessageReader reader,
      HeldBytes held,
      Consumer<RefusedRequest> leftOut)
      throws RefusedRequest {
    var records = OtlpLogs.open(encoding, body, post.key());
    var refused = new ArrayList<RefusedRequest>();
    var messages = messages(records, post, reader, held, leftOut.andThen(refused::add));
    var reason = refused.isEmpty() ? FOREIGN : refused.get(0).reason();
    return new Batch(messages, encoding.success(records.size() - messages.size(), reason));
  }

  /** The good messages. */
  private static List<StoredMessage> messages(
      List<Envelope> envelopes,
      Post post,
      MessageReader reader,
      HeldBytes held,
      Consumer<RefusedRequest> leftOut)
      throws RefusedRequest {
    var refused = new ArrayList<RefusedRequest>();
    var messages = new ArrayList<StoredMessage>();
    for (var envelope : envelopes) {
      // A tally that has lost a token lists all others, so it may be longer than the request.
      var grown = 0;
      try {
        var delivery = envelope.open();
        if (delivery.isPresent()) {
          var message = reader.read(post.product(), post.named(), post.service(), delivery.get());
          messages.add(message);
          grown = message.body().contains(SchemaField.UNKNOWN) ? message.body().length() : 0;
        }
      } catch (RefusedRequest bad) {
        refused.add(bad);
      }
      held.add(grown);
      if (messages.size() + refused.size() > MOST) {
        throw new RefusedRequest(413, "more than %,d messages in one request".formatted(MOST));
      }
    }
    if (messages.isEmpty() && !refused.isEmpty()) {
      refused.stream().skip(1).forEach(leftOut);
      throw refused.get(0);
    }
    refused.forEach(leftOut);
    return messages;
  }

  private static JsonNode parse(Post post, byte[] unpacked, MessageReader reader)
      throws RefusedRequest {
    try {
      return JsonBody.parse(unpacked);
    } catch (RefusedRequest unreadable) {
      if (post.type().contains("protobuf")) {
        throw new RefusedRequest(415, "of Protobuf, only OTLP is taken, as " + OtlpProtobuf.TYPE);
      }
      throw post.product().isEmpty() || reader.knows(post.product())
          ? unreadable
          : RefusedRequest.unknownProduct();
    }
  }

  private static List<Envelope> open(Post post, JsonNode body) {
    var mayBeEvents = post.product().isEmpty() || post.type().contains("cloudevents");
    if (CloudEvents.matches(body) || (mayBeEvents && body.isArray() && body.isEmpty())) {
      return CloudEvents.open(body);
    }
    var delivery = new Delivery(CloudEvents.product(post.source()), post.key(), body);
    return List.of(() -> Optional.of(delivery));
  }
}
