package dev.usagetelemetry.collector.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.schema.Product;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Names the node that a message is from. A day keeps one message for each name.
 *
 * <p>Content is not identity: the strict messages of equal servers are equal. So a message without
 * an id is a node of its own, unless something shows that it is another attempt at the same one.
 */
public final class NodeKey {

  /** The id in a message whose server does not know its own. */
  static final UUID NOBODY = new UUID(0, 0);

  /** An exact uptime ends in ten-millionths of a second. */
  private static final Pattern FRACTION = Pattern.compile(":\\d\\d\\.\\d");

  private static final Pattern ID =
      Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private NodeKey() {}

  /**
   * The node's pseudonym, or else a UUID of version 3.
   *
   * @param text the message as it is stored
   * @param attempts what the sender repeats in each attempt at this message; null if nothing
   */
  public static UUID of(Product product, JsonNode message, String text, @Nullable String attempts) {
    var id = product.hasNodes() ? message.path("cluster").path("nodeId").asString("") : "";
    // Another release may have a field of another type under this name.
    if (ID.matcher(id).matches() && !NOBODY.equals(UUID.fromString(id))) {
      return UUID.fromString(id);
    } else if (attempts != null) {
      return digest(attempts + "\n" + text);
    }
    // Older agents send no key. Equal servers are common, and an answer that got lost is rare.
    return digest(isUnique(message) ? text : UUID.randomUUID().toString());
  }

  private static boolean isUnique(JsonNode message) {
    return message.has("receipt") || FRACTION.matcher(message.path("uptime").asString("")).find();
  }

  private static UUID digest(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
  }
}
