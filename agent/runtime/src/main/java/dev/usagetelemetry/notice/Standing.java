package dev.usagetelemetry.notice;

import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the version that a server runs. What is not known is null.
 *
 * @param newer the latest release of its line, if that is another one
 * @param advisories that affect it, the most severe first
 * @param isComplete false if more may affect it
 */
public record Standing(
    @Nullable PlacedVersion version,
    @Nullable PlacedVersion newer,
    @Nullable Support support,
    @Nullable List<Advisory> advisories,
    boolean isComplete,
    @Nullable Advice advice) {

  /** Before the first answer, and for a version that cannot be placed. */
  public static final Standing UNKNOWN = new Standing(null, null, null, null, false, null);

  /** Not every patched build can be told from the original. */
  public static final String BY_NUMBER =
      "A distributor's build may have fixes that its number does not show";

  /** For how many days the end of support is announced. */
  private static final int SOON = 90;

  /** The same with this end of support, unless the endpoint has a date, or says that it is over. */
  Standing orSupportedUntil(@Nullable LocalDate day, LocalDate today) {
    return day == null
            || (support != null
                && (support.ends() != null || (support.hasEndedUndated() && day.isAfter(today))))
        ? this
        : new Standing(version, newer, new Support(day, false), advisories, isComplete, advice);
  }

  /**
   * At most three, the most urgent first.
   *
   * @param remark ends the line about advisories
   */
  public List<LogText> lines(String product, String remark, LocalDate today) {
    return List.of(
            aboutAdvisories(product, remark), aboutSupport(product, today), aboutRelease(product))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  Optional<LogText> aboutAdvisories(String product, String remark) {
    if (version == null || advisories == null || advisories.isEmpty()) {
      return Optional.empty();
    }
    var worst = advisories.get(0);
    var size = advisories.size();
    return Optional.of(
        LogLine.ADVISORIES.with(
            product,
            version.toString(),
            (isComplete ? "" : "at least ") + size + (size == 1 ? " advisory" : " advisories"),
            worst.id().isEmpty() ? "one without an id" : worst.id(),
            worst.severity() == Severity.UNKNOWN ? "not rated" : worst.severity().word(),
            remedy(size) + remark));
  }

  private String remedy(int size) {
    if (advice == null) {
      return "No fix is known";
    }
    var all = size == 1 ? "it" : "them";
    return "Version "
        + advice.version()
        + " fixes "
        + (advice.fixed() == size ? all : advice.fixed() + " of them")
        + (advice.added() == 0 ? "" : ", but has " + advice.added() + " of its own");
  }

  /** Whether support has ended, or ends so soon that the log says it. */
  public boolean losesSupportSoon(LocalDate today) {
    return support != null && support.hasEnded(today.plusDays(SOON));
  }

  Optional<LogText> aboutSupport(String product, LocalDate today) {
    if (support == null || !losesSupportSoon(today)) {
      return Optional.empty();
    }
    var day = support.ends();
    return Optional.of(
        support.hasEnded(today)
            ? LogLine.SUPPORT_ENDED.with(product, day == null ? "an unknown day" : day.toString())
            : LogLine.SUPPORT_ENDS.with(product, String.valueOf(day)));
  }

  private Optional<LogText> aboutRelease(String product) {
    return Optional.ofNullable(newer)
        .map(
            latest ->
                LogLine.NEWER_RELEASE.with(product, latest.toString(), String.valueOf(version)));
  }
}
