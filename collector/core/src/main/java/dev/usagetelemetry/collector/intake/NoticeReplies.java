package dev.usagetelemetry.collector.intake;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.notice.NoticeDocuments;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.StoredMessage;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** Answers with a product's notices, but only those who ask for them. */
public final class NoticeReplies {

  private static final String HEADER = "Usage-Telemetry-Notices";

  /** OTLP's answer to a success is an empty object, to which a receiver may add keys. */
  private static final int LONGEST_EMPTY = "{}".length();

  private final NoticeDocuments documents;

  public NoticeReplies(NoticeDocuments documents) {
    this.documents = documents;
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
    return isOfAnAgent ? about(batch.messages().get(0)).orElse(batch.reply()) : batch.reply();
  }

  private Optional<Reply> about(StoredMessage message) {
    var keys = JsonMapper.shared().readTree(message.body()).path("components").propertyNames();
    return documents
        .about(message.product(), keys.stream().map(Products::idOfComponent).toList())
        .map(NoticeReplies::reply);
  }

  /** One of the files that {@code publish} writes. */
  public Reply file(String product) {
    return reply(requireNonNull(documents.files().get(product), product));
  }

  private static Reply reply(String text) {
    // The same URL may be that of the page.
    return Reply.document(200, "application/json", text).with("Cache-Control", "no-store");
  }

  /** The answer to a person who asks, without a message. */
  public Reply of(Optional<String> product) {
    return product
        .map(id -> documents.about(id, List.of()).map(NoticeReplies::reply).orElse(Reply.ACCEPTED))
        .orElseGet(() -> Reply.failed(RefusedRequest.unknownProduct()));
  }
}
