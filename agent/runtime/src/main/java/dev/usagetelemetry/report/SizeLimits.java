package dev.usagetelemetry.report;

import dev.usagetelemetry.report.MessagePart.VersionTally;
import java.util.Map;

/** Limits how many cluster members and counted versions a message holds. */
final class SizeLimits {

  /**
   * The most cluster members in one message. Each takes about 50 bytes, and endpoints accept 64
   * KiB.
   */
  private static final int MAX_MEMBERS = 1_000;

  private SizeLimits() {}

  /**
   * Truncates a list of cluster members, or of counts by version, that is too long for a message,
   * and records in {@code leftOut} what was cut.
   */
  static MessagePart apply(String key, MessagePart part, Map<String, String> leftOut) {
    if (part instanceof MessagePart.Members all && all.states().size() > MAX_MEMBERS) {
      leftOut.put(
          key,
          "%s of %s members: a message has at most %s"
              .formatted(all.states().size() - MAX_MEMBERS, all.states().size(), MAX_MEMBERS));
      return all.first(MAX_MEMBERS);
    } else if (part instanceof VersionTally all && all.counts().size() > VersionTally.MAX_SIZE) {
      leftOut.put(
          key,
          "the rarest %s of %s versions: a tally has at most %s"
              .formatted(
                  all.counts().size() - VersionTally.MAX_SIZE,
                  all.counts().size(),
                  VersionTally.MAX_SIZE));
      return all.bounded();
    }
    return part;
  }
}
