package dev.usagetelemetry.collector.figures.chart;

import dev.usagetelemetry.collector.suppression.Proportion;
import dev.usagetelemetry.collector.suppression.Survey;
import java.util.Optional;

/**
 * A share of the active installations that the first screen of the page states.
 *
 * @param survey of the risk that the statement is about
 * @param among what is counted: "installations" or "nodes"
 * @param predicate what is true of them, without a verb, so that it fits one and many
 * @param uncounted those outside the total that alone had a version with this risk
 */
public record Statement(
    Kind kind, Survey survey, String among, String predicate, Optional<Uncounted> uncounted) {

  public Statement(Kind kind, Survey survey, String among, String predicate) {
    this(kind, survey, among, predicate, Optional.empty());
  }

  /** Returns the group of the survey of which the predicate is true. */
  public Proportion share() {
    return switch (kind) {
      case EXPOSED, UNSUPPORTED, LOSING_SUPPORT -> survey.yes();
      case NOT_CHECKED, SUPPORT_UNKNOWN -> survey.unknown();
      case UP_TO_DATE -> survey.no().inWholePercent();
    };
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
