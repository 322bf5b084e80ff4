package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How much detail a message contains.
 *
 * @param precision how exact its numbers and versions are
 * @param ids how long its hashed ids stay the same
 * @param rotation any text, or empty; changing it changes all hashed ids
 * @param hasReceipt whether each message has its own random id, so that somebody can ask to delete
 *     it
 */
public record Detail(Precision precision, Ids ids, String rotation, boolean hasReceipt) {

  Message of(Message exact) {
    return exact.with(this::reduced);
  }

  Map<String, String> removedFrom(Message exact) {
    var removed = new LinkedHashMap<String, String>();
    var unused =
        exact.with((key, value) -> {
          if (reduced(key, value) == null) {
            removed.put(key, "the settings precision, privacy or ids remove it");
          }
          return value;
        });
    return removed;
  }

  private @Nullable MessagePart reduced(String key, MessagePart value) {
    var hasIds = ids != Ids.NONE && precision != Precision.STRICT;
    if (CommonField.leftOut(precision).contains(key) || (!hasIds && linksMessages(key, value))) {
      return null;
    }
    return precision == Precision.EXACT ? value : Coarse.of(key, value);
  }

  /**
   * Returns whether a value could link one message to the next: a hashed id, or a list of cluster
   * members by hashed id. The receipt cannot, since it is a new random id in each message.
   */
  private static boolean linksMessages(String key, MessagePart value) {
    return value instanceof MessagePart.Members
        || (value instanceof Value.Pseudonym && !key.equals(CommonField.RECEIPT));
  }
}
