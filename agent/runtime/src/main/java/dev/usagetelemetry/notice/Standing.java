package dev.usagetelemetry.notice;

import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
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
    boolean isComplete) {

  /** Before the first answer, and for a version that cannot be placed. */
  public static final Standing UNKNOWN = new Standing(null, null, null, null, false);

  /** For how many days the end of support is announced. */
  private static final int SOON = 90;

  /** How often a fix may lead into a line that has its own fixes. Real ones need two or three. */
  private static final int MOST_STEPS = 20;

  /** The same, with this end of support unless the endpoint knows better. */
  Standing orSupportedUntil(@Nullable LocalDate day) {
    return day == null || support != null
        ? this
        : new Standing(version, newer, new Support(day, false), advisories, isComplete);
  }

  /** At most three, the most urgent first. */
  public List<LogText> lines(String product, LocalDate today) {
    return List.of(aboutAdvisories(product), aboutSupport(product, today), aboutRelease(product))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<LogText> aboutAdvisories(String product) {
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
            remedy(version, advisories)));
  }

  private static String remedy(PlacedVersion version, List<Advisory> advisories) {
    var fix = fix(version, advisories);
    var fixed = advisories.stream().filter(advisory -> !advisory.affects(fix)).count();
    if (fixed == 0) {
      return "No fix is known";
    }
    var all = advisories.size() == 1 ? "it" : "them";
    return "Version " + fix + " fixes " + (fixed == advisories.size() ? all : fixed + " of them");
  }

  /**
   * The first version from which no known fix leads further. The fix of one advisory may be in a
   * later line, where another one has a later fix.
   */
  private static PlacedVersion fix(PlacedVersion version, List<Advisory> advisories) {
    var reached = version;
    for (var step = 0; step < MOST_STEPS; step++) {
      var from = reached;
      for (var advisory : advisories) {
        reached = advisory.fixFor(from).filter(reached::isBefore).orElse(reached);
      }
      if (!from.isBefore(reached)) {
        break;
      }
    }
    return reached;
  }

  /** Whether support has ended, or ends so soon that the log says it. */
  public boolean losesSupportSoon(LocalDate today) {
    return support != null && support.hasEnded(today.plusDays(SOON));
  }

  private Optional<LogText> aboutSupport(String product, LocalDate today) {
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
