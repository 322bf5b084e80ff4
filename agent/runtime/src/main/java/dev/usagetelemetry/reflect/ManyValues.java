package dev.usagetelemetry.reflect;

import java.util.List;

/**
 * Several values, such as the result of {@code [*]}. Further steps of the expression apply to each
 * value, and absent results drop out.
 *
 * @param isPartial whether an element has dropped out that an {@code optOut} must not overlook
 */
public record ManyValues(List<Object> items, boolean isPartial) {

  public ManyValues(List<Object> items) {
    this(items, false);
  }

  /** Returns the text from which the pseudonym of such an id is made, so it must never change. */
  @Override
  public String toString() {
    return "ManyValues[items=" + items + "]";
  }
}
