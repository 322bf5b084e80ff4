package dev.usagetelemetry.collector.figures.versions;

import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.figures.chart.Words;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.time.LocalDate;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** How many nodes run a version without support. It leaves out no node, however short-lived. */
public final class SupportHeadline {

  public static final String ID = "versions.unsupported";

  private static final int SOON = 90;

  private SupportHeadline() {}

  /**
   * Empty if no version is known to be without support, now or soon.
   *
   * @param shortLived some of {@code all}
   */
  public static Optional<Headline> of(
      VersionCounts versions, VersionsInUse all, VersionsInUse shortLived, Threshold threshold) {
    var hasEnded = having(versions, Support.ENDED, all.day());
    var ended = all.share(hasEnded);
    var soon = all.share(having(versions, Support.ENDED, all.day().plusDays(SOON)));
    var unknown = all.share(having(versions, Support.UNKNOWN, all.day()));
    if (soon.isNobody()) {
      return Optional.empty();
    }
    var doubt = unknown.isNobody() ? "" : ". Support is unknown for " + Words.share(unknown);
    if (ended.isNobody() && !unknown.isNobody()) {
      // 0% would also be said of those of whom nothing is known.
      return Optional.of(
          Headline.of(
              "versions.ending",
              soon,
              "run a version whose support ends within %s days%s".formatted(SOON, doubt)));
    }
    var young = shortLived.having(hasEnded).values().stream().mapToLong(Long::longValue).sum();
    var beside =
        young == 0
            ? ""
            : " (short-lived nodes among them: %s)"
                .formatted(Objects.toString(threshold.rounded(young), threshold.fewerThan()));
    var words =
        "run a version without support%s. It will be %s in %s days if nobody updates%s"
            .formatted(beside, Words.share(soon), SOON, doubt);
    return Optional.of(Headline.of(ID, ended, words));
  }

  private static Predicate<String> having(VersionCounts versions, Support support, LocalDate day) {
    return name ->
        support
            == (VersionCounts.isVersion(name)
                ? versions.release(name).supportOn(day)
                : Support.UNKNOWN);
  }
}
