package dev.usagetelemetry.collector.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.intake.Reply;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Serves one format of the page, with gzip if the client accepts it, or as 304 if the client's ETag
 * is current. The gzip bytes and the ETag are computed once for each new page.
 */
final class PageDocument {

  private static final Pattern GZIP =
      Pattern.compile("(?i)(^|,)\\s*gzip\\s*(,|$|;\\s*q=(?!0(\\.0*)?\\s*(,|$)))");

  private record Prepared(String text, String tag, Reply plain, Reply compressed) {}

  private final String type;
  private volatile @Nullable Prepared last;

  PageDocument(String type) {
    this.type = type;
  }

  Reply reply(String text, MultiMap request) {
    var page = last;
    if (page == null || !page.text().equals(text)) {
      page = prepare(text);
      last = page;
    }
    if (requireNonNullElse(request.get("If-None-Match"), "").contains(page.tag())) {
      return new Reply(304, page.plain().headers(), Buffer.buffer());
    }
    var accepted = requireNonNullElse(request.get("Accept-Encoding"), "");
    return GZIP.matcher(accepted).find() ? page.compressed() : page.plain();
  }

  private Prepared prepare(String text) {
    var bytes = text.getBytes(UTF_8);
    var tag = "\"" + UUID.nameUUIDFromBytes(bytes) + "\"";
    // The ETag is weak, because the plain and the gzip response share it.
    var plain =
        Reply.document(200, type, text).with("ETag", "W/" + tag).with("Vary", "Accept-Encoding");
    var compressed = new Reply(200, plain.headers(), gzip(bytes)).with("Content-Encoding", "gzip");
    return new Prepared(text, tag, plain, compressed);
  }

  private static Buffer gzip(byte[] bytes) {
    var compressed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(compressed)) {
      out.write(bytes);
    } catch (IOException notInMemory) {
      throw new UncheckedIOException(notInMemory);
    }
    return Buffer.buffer(compressed.toByteArray());
  }
}
