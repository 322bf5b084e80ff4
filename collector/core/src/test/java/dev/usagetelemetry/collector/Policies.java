package dev.usagetelemetry.collector;

import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Makes the publication policies of tests, without services. */
public final class Policies {

  private Policies() {}

  public static PublicationPolicy of(Threshold threshold) {
    return of(threshold, List.of(), false);
  }

  public static PublicationPolicy of(Threshold threshold, List<String> crossed, boolean withTests) {
    return new PublicationPolicy(threshold, null, Advisories.NONE, crossed, withTests, false);
  }

  /**
   * Returns a policy with the released versions that {@code files} list, if there are any files.
   */
  public static PublicationPolicy of(
      Threshold threshold,
      List<Path> files,
      Products products,
      List<String> crossed,
      boolean withTests)
      throws IOException {
    var versions = files.isEmpty() ? null : ReleasedVersions.in(files, products);
    return new PublicationPolicy(threshold, versions, Advisories.NONE, crossed, withTests, false);
  }

  public static PublicationPolicy withAdvisories(PublicationPolicy policy, Advisories advisories) {
    return policy.with(new Catalog(policy.versions(), advisories));
  }
}
