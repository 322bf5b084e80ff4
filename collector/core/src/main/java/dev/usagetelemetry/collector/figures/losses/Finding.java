package dev.usagetelemetry.collector.figures.losses;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** A fact about a product's last days that an alert may report. No small group is hidden in it. */
public sealed interface Finding {

  /** No message has arrived after the day {@code last}, although some usually would have. */
  record Silence(String product, LocalDate last) implements Finding {}

  /** The product's latest finished day cannot be read. */
  record Unreadable(String product, LocalDate day) implements Finding {}

  /**
   * The nodes of a finished day, and those of an earlier day with the same weekday.
   *
   * @param version null for the nodes of all versions
   */
  record Comparison(
      String product,
      @Nullable String version,
      LocalDate earlier,
      LocalDate day,
      long before,
      long now)
      implements Finding {}
}
