package dev.usagetelemetry.collector.intake;

import io.vertx.core.MultiMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Answers with a product's notices, but only those who ask for them. */
public final class NoticeReplies {

  private static final String HEADER = "Usage-Telemetry-Notices";

  /** OTLP's answer to a success is an empty object, to which a receiver may add keys. */
  private static final int LONGEST_EMPTY = "{}".length();

  private final Map<String, Reply> byProduct = new HashMap<>();

  /**
   * Prepares the answers.
   *
   * @param documents by the id of their product
   */
  public NoticeReplies(Map<String, String> documents) {
    documents.forEach(
        (product, text) ->
            byProduct.put(
                product,
                // The same URL may be that of the page.
                Reply.document(200, "application/json", text).with("Cache-Control", "no-store")));
  }

  public static boolean areAskedFor(MultiMap headers) {
    return "true".equalsIgnoreCase(headers.get(HEADER));
  }

  /** The answer for when a batch is stored. An agent sends one message, and a relay any number. */
  Reply after(Batch batch, Post post) {
    var isOfAnAgent =
        post.asksForNotices()
            && !post.isProtobuf()
            && batch.messages().size() == 1
            && batch.reply().body().length() <= LONGEST_EMPTY;
    return isOfAnAgent
        ? byProduct.getOrDefault(batch.messages().get(0).product(), batch.reply())
        : batch.reply();
  }

  /** The answer to a person who asks, without a message. */
  public Reply of(Optional<String> product) {
    return product
        .map(id -> byProduct.getOrDefault(id, Reply.ACCEPTED))
        .orElseGet(() -> Reply.failed(RefusedRequest.unknownProduct()));
  }
}
