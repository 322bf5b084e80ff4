package dev.usagetelemetry.collector.figures.installations;

import dev.usagetelemetry.collector.estimate.Population;
import dev.usagetelemetry.collector.figures.days.DailyNodes;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.population.ActiveInstallations;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.suppression.Completeness;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Optional;

/** Who has reported for a product: what each question about it begins with. */
public record Reporters(
    Product product,
    Messages messages,
    DailyNodes daily,
    ActiveInstallations active,
    InstallationCounts counts,
    PublicationPolicy policy) {

  /** Counts the installations. */
  public static Reporters of(Product product, Messages messages, PublicationPolicy policy)
      throws SQLException {
    var active = new ActiveInstallations(messages);
    // Messages cannot tell a test from a server that is replaced daily; only the vendor can.
    var withShortLived =
        policy.withTests()
            || messages.span().days() == 1
            || active.shortLived().nodes() == active.all().nodes();
    var counted = withShortLived ? Population.EVERYBODY : Population.IN_USE;
    return new Reporters(
        product,
        messages,
        new DailyNodes(product, messages),
        active,
        new InstallationCounts(messages, counted, policy.threshold()),
        policy);
  }

  /** Returns whether all stored messages of a span were read. */
  public Completeness completeness(DaySpan days) {
    return Completeness.COMPLETE.unless(messages.lastGap(days).isPresent());
  }

  /** Returns whether all stored messages that can make an installation active were read. */
  public Completeness completeness() {
    return completeness(active.week());
  }

  /** Returns the latest unreadable day on which an active node may have reported. */
  public Optional<LocalDate> lastGap() {
    return messages.lastGap(active.week());
  }

  public Threshold threshold() {
    return policy.threshold();
  }

  /** Whether short-lived nodes count as installations, and in the sums of uses. */
  public boolean withShortLived() {
    return counts.counted() == Population.EVERYBODY;
  }
}
