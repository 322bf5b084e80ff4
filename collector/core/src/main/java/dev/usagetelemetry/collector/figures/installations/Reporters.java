package dev.usagetelemetry.collector.figures.installations;

import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;

/** Who has reported for a product: what each question about it begins with. */
public record Reporters(
    Product product,
    StoredDays days,
    NodeIdentity identity,
    InstallationCounts counts,
    PublicationPolicy policy) {

  /** Counts the installations. */
  public static Reporters of(Product product, StoredDays days, PublicationPolicy policy)
      throws SQLException {
    var identity =
        NodeIdentity.of(product, days.source().during(days.lately(InstallationCounts.WEEK)));
    return new Reporters(
        product, days, identity, new InstallationCounts(days, identity, policy), policy);
  }

  public Threshold threshold() {
    return policy.threshold();
  }
}
