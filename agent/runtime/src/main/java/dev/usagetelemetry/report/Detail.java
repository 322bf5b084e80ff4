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
 * @param ids how long its ids last
 * @param rotation any text; changing it changes all pseudonyms at once; may be empty
 * @param hasReceipt whether each message has its own random id, so that somebody can ask to delete
 *     it
 */
public record Detail(Precision precision, Ids ids, String rotation, boolean hasReceipt) {

  Message of(Message exact) {
    return exact.with(this::reduced);
  }

  /**
   * Returns the keys of the fields that this level of detail removes from a message, each with the
   * reason.
   */
  Map<String, String> removedFrom(Message exact) {
    var removed = new LinkedHashMap<String, String>();
    var unused =
        exact.with(
            (key, value) -> {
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
   * Returns whether a value could link one message to the next: a pseudonym, or the list of a
   * cluster's members, which consists of pseudonyms. A receipt is new in each message.
   */
  private static boolean linksMessages(String key, MessagePart value) {
    return value instanceof MessagePart.Members
        || (value instanceof Value.Pseudonym && !key.equals(CommonField.RECEIPT));
  }
}
