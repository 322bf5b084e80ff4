package dev.usagetelemetry.collector.figures.inventory;

import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.inventory.Census.Alike;
import dev.usagetelemetry.collector.figures.inventory.Inventory.Question;
import dev.usagetelemetry.collector.logic.Ternary;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.suppression.Survey;
import java.time.LocalDate;
import java.util.List;

/**
 * Counts a product's nodes that have a risk (such as being insecure), lack it, or cannot be
 * checked.
 */
public final class RiskCounter {

  private final PublicationPolicy policy;

  public RiskCounter(PublicationPolicy policy) {
    this.policy = policy;
  }

  /**
   * Counts a product's nodes that have a risk, lack it, or cannot be checked. Unless the census
   * already has these counts, support is judged as of {@code day}.
   */
  Survey to(Question question, Census census, LocalDate day) {
    var known = census.withComponents().get(question);
    if (known != null) {
      return known;
    }
    var id = census.product().id();
    return switch (question) {
      case EXPOSED -> Survey.sum(List.of(), census.completeness());
      case INSECURE -> census.survey(census.bySecurity(), Alike::insecure);
      case UNSUPPORTED ->
          census.survey(census.byVersion(), each -> hasEnded(id, each.version(), day));
      case UNSUPPORTED_JAVA ->
          census.survey(census.byJava(), each -> hasEnded(ReleasedVersions.JAVA, each.java(), day));
      case UNSUPPORTED_COMPONENT ->
          census.survey(
              census.byVersion().stream().filter(each -> hasJudgedComponent(each, day)).toList(),
              each -> policy.catalog().supportOf(each.components(), day).hasEnded());
    };
  }

  private boolean hasJudgedComponent(Alike alike, LocalDate day) {
    return alike.components().stream()
        .anyMatch(part -> policy.catalog().countsForSupport(part, day));
  }

  private Ternary hasEnded(String product, String version, LocalDate day) {
    return policy.release(product, version).supportOn(day).hasEnded();
  }
}
