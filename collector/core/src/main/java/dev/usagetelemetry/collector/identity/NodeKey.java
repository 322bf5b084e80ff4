package dev.usagetelemetry.collector.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.schema.Product;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Computes the key of the node that sent a message. A day's messages with the same key and service
 * label are merged.
 *
 * <p>Identical servers in strict privacy mode send identical messages. So a message without an id
 * counts as a node of its own, unless something shows that it is a retry.
 */
public final class NodeKey {

  /** The all-zero id that a server sends in place of an id that it does not know. */
  static final UUID NOBODY = new UUID(0, 0);

  /**
   * Matches the fraction of a second in an uptime. An uptime that was not rounded has seven decimal
   * places, which makes its message unique.
   */
  private static final Pattern FRACTION = Pattern.compile(":\\d\\d\\.\\d");

  private static final Pattern ID =
      Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private NodeKey() {}

  /**
   * Returns the node's pseudonym, or a made-up UUID of version 3 if the message has none.
   *
   * @param text the message as it is stored
   * @param attempts a key that the sender repeats in each retry, so that retries get the same UUID;
   *     or null
   */
  public static UUID of(Product product, JsonNode message, String text, @Nullable String attempts) {
    var id = product.hasNodes() ? message.path("cluster").path("nodeId").asString("") : "";
    // Another release of the product may have a field of another type under the name nodeId.
    if (ID.matcher(id).matches() && !NOBODY.equals(UUID.fromString(id))) {
      return UUID.fromString(id);
    } else if (attempts != null) {
      return digest(attempts + "\n" + text);
    }
    // A script or a relay may send no retry key. Identical servers are more common than retries, so
    // equal messages count as one node only if they have a value that no other server would send.
    return digest(isUnique(message) ? text : UUID.randomUUID().toString());
  }

  private static boolean isUnique(JsonNode message) {
    return message.has("receipt") || FRACTION.matcher(message.path("uptime").asString("")).find();
  }

  private static UUID digest(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
  }
}
