package dev.usagetelemetry.collector.fleet;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * The ids in a message, which last as long as the agent's: all change on the same day every 90
 * days, and if the product has no lasting id of its own, at each start too. The nodes of a cluster
 * agree on them only if the product has one.
 */
final class SyntheticIds {

  private static final int PERIOD_DAYS = 90;

  private final Report report;

  SyntheticIds(Report report) {
    this.report = report;
  }

  /** The id of a node of the same installation. */
  UUID of(int member) {
    var node = report.node();
    var key =
        node.of().product().idsOutliveProcess()
            ? node.of().seed()
            : Chance.bits(node.seed(), report.started());
    var period = Chance.bits(key, Math.floorDiv(report.day(), PERIOD_DAYS));
    var high = Chance.bits(period, 2L * member);
    var low = Chance.bits(period, 2L * member + 1);
    return new UUID((high & ~0xF000L) | 0x8000L, (low & ~(0b11L << 62)) | (0b10L << 62));
  }

  /** A word for each node of the installation. */
  Map<String, String> members(IntFunction<String> state) {
    var members = new LinkedHashMap<String, String>();
    for (var member = 0; member < report.node().of().size(); member++) {
      members.put(of(member).toString(), state.apply(member));
    }
    return members;
  }
}
