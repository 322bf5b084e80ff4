package dev.usagetelemetry.collector.figures.inventory;

import static java.util.Objects.requireNonNullElseGet;

import dev.usagetelemetry.collector.advisory.RunningVersion;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.inventory.Census.Alike;
import dev.usagetelemetry.collector.figures.inventory.Inventory.Question;
import dev.usagetelemetry.collector.logic.Ternary;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.suppression.Survey;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;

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
    Function<Alike, Ternary> hasRisk = each -> answer(question, census.product().id(), each, day);
    var active =
        requireNonNullElseGet(
            census.withComponents().get(question),
            () -> census.survey(asked(question, census, day), hasRisk));
    return census.besideReplaced(active, hasRisk);
  }

  private List<Alike> asked(Question question, Census census, LocalDate day) {
    return switch (question) {
      case EXPOSED -> List.of();
      case INSECURE, UNSUPPORTED, UNSUPPORTED_JAVA -> census.active();
      case UNSUPPORTED_COMPONENT ->
          census.active().stream().filter(each -> hasJudgedComponent(each, day)).toList();
    };
  }

  private Ternary answer(Question question, String product, Alike nodes, LocalDate day) {
    return switch (question) {
      case EXPOSED -> Ternary.UNKNOWN;
      case INSECURE -> nodes.insecure();
      case UNSUPPORTED ->
          hasEnded(nodes.components(), day) == Ternary.YES
              ? Ternary.YES
              : hasEnded(product, nodes.version(), day);
      case UNSUPPORTED_JAVA -> hasEnded(ReleasedVersions.JAVA, nodes.java(), day);
      case UNSUPPORTED_COMPONENT -> hasEnded(nodes.components(), day);
    };
  }

  private boolean hasJudgedComponent(Alike alike, LocalDate day) {
    return alike.components().stream()
        .anyMatch(part -> policy.catalog().countsForSupport(part, day));
  }

  private Ternary hasEnded(List<RunningVersion> components, LocalDate day) {
    return policy.catalog().supportOf(components, day).hasEnded();
  }

  private Ternary hasEnded(String product, String version, LocalDate day) {
    return policy.release(product, version).supportOn(day).hasEnded();
  }
}
