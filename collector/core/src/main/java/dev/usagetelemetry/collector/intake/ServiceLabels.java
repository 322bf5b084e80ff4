package dev.usagetelemetry.collector.intake;

import dev.usagetelemetry.collector.store.ServiceColumns;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides whether a message's service label (the operator's name for a service) is stored: only
 * with {@code --own-fleet}, and only if it is valid.
 */
public final class ServiceLabels {
  /** The syntax of a valid service label, the same as the agent enforces. */
  private static final Pattern SHAPE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:/-]{0,63}");

  private enum Reason {
    NOT_OWN_FLEET("only a collector with --own-fleet stores one"),
    INVALID("it is not a name of at most 64 letters, digits and ._:/-");

    private final String words;

    Reason(String words) {
      this.words = words;
    }
  }

  private final boolean isOwnFleet;
  private final LossLog losses;
  private final Clock clock;

  public ServiceLabels(boolean isOwnFleet, MeterRegistry metrics, Clock clock) {
    this.isOwnFleet = isOwnFleet;
    this.losses = new LossLog(metrics, "telemetry.labels.dropped");
    this.clock = clock;
  }

  void expect(String product) {
    losses.expect(product, Reason.values());
  }

  /**
   * Adds the service label and the arrival time to a message if the label may be stored, and
   * returns whether it did.
   */
  boolean add(String label, String product, ObjectNode message) {
    if (label.isEmpty()) {
      return false;
    } else if (!isOwnFleet || !SHAPE.matcher(label).matches()) {
      var reason = isOwnFleet ? Reason.INVALID : Reason.NOT_OWN_FLEET;
      losses.count(
          product,
          reason,
          () -> "A message of %s has lost its service label: %s".formatted(product, reason.words));
      return false;
    }
    message.put(ServiceColumns.SERVICE, label);
    message.put(
        ServiceColumns.ARRIVED,
        clock.instant().atOffset(ZoneOffset.UTC).toLocalTime().toSecondOfDay());
    return true;
  }
}
