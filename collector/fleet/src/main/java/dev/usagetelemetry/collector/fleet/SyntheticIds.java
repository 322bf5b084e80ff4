package dev.usagetelemetry.collector.fleet;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * Generates the pseudonymous ids in a synthetic message, with the same lifetime as the agent's. All
 * ids change on the same day every 90 days. If the product has no id that survives a restart, they
 * also change at each restart, and the nodes of a cluster do not agree on them.
 */
final class SyntheticIds {

  private static final int PERIOD_DAYS = 90;

  private final Report report;

  SyntheticIds(Report report) {
    this.report = report;
  }

  /**
   * Returns the id under which the reporting node knows the node with number {@code member} in its
   * installation.
   */
  UUID of(int member) {
    var node = report.node();
    var key =
        node.of().product().idsOutliveProcess()
            ? node.of().seed()
            : SeededRandom.bits(node.seed(), report.started());
    var period = SeededRandom.bits(key, Math.floorDiv(report.day(), PERIOD_DAYS));
    var high = SeededRandom.bits(period, 2L * member);
    var low = SeededRandom.bits(period, 2L * member + 1);
    return new UUID((high & ~0xF000L) | 0x8000L, (low & ~(0b11L << 62)) | (0b10L << 62));
  }

  Map<String, String> members(IntFunction<String> state) {
    var members = new LinkedHashMap<String, String>();
    for (var member = 0; member < report.node().of().size(); member++) {
      members.put(of(member).toString(), state.apply(member));
    }
    return members;
  }
}
