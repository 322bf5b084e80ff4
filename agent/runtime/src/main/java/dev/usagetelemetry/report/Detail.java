package dev.usagetelemetry.report;

import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;

/**
 * How much detail a message contains.
 *
 * @param precision how exact its sizes are
 * @param ids how long its ids last
 * @param rotation any text; changing it changes all pseudonyms at once; may be empty
 * @param hasReceipt whether each message has its own random id, so that somebody can ask to delete
 *     it
 */
public record Detail(Precision precision, Ids ids, String rotation, boolean hasReceipt) {

  /** The same message with this detail. */
  Message of(Message exact) {
    var leftOut = CommonField.leftOut(precision);
    var hasIds = ids != Ids.NONE && precision != Precision.STRICT;
    return exact.with(
        (key, value) -> {
          if (leftOut.contains(key) || (!hasIds && linksMessages(key, value))) {
            return null;
          }
          return precision == Precision.EXACT ? value : Coarse.of(key, value);
        });
  }

  /**
   * Whether a value could link one message to the next: a pseudonym, or the list of a cluster's
   * members, which consists of pseudonyms. A receipt is new in each message.
   */
  private static boolean linksMessages(String key, MessagePart value) {
    return value instanceof MessagePart.Members
        || (value instanceof Value.Pseudonym && !key.equals(CommonField.RECEIPT));
  }
}
