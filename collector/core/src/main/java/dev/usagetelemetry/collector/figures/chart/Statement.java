package dev.usagetelemetry.collector.figures.chart;

import dev.usagetelemetry.collector.suppression.Proportion;

/**
 * A share of the active installations that the first screen of the page states.
 *
 * @param among what is counted: "installations" or "nodes"
 * @param predicate what is true of them, without a verb, so that it fits one and many
 */
public record Statement(Kind kind, Proportion share, String among, String predicate) {

  /**
   * This statement for a product whose messages were not all seen: nobody at risk becomes unknown.
   */
  public Statement withoutNobody() {
    return kind != Kind.UP_TO_DATE && share.isNobody()
        ? new Statement(kind, share.asUnknown(), among, predicate)
        : this;
  }

  /** What it is about, the most urgent first. */
  public enum Kind {
    EXPOSED,
    UNSUPPORTED,
    LOSING_SUPPORT,
    NOT_CHECKED,
    SUPPORT_UNKNOWN,
    UP_TO_DATE
  }
}
