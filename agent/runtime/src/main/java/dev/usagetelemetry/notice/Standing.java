package dev.usagetelemetry.notice;

import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.report.RunningVersion;
import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an endpoint has said about a running version: its advisories, its support and a newer
 * release.
 *
 * @param newer the latest release of its release line if that is newer; otherwise null
 */
public record Standing(Exposure exposure, Support support, @Nullable PlacedVersion newer) {

  /**
   * The result for a version about which nothing is known: neither its advisories nor its support
   * were checked.
   */
  public static final Standing NOT_CHECKED =
      new Standing(Exposure.NoFinding.NOT_CHECKED, Support.Undated.NOT_CHECKED, null);

  /** The caveat after a list of advisories, which are matched by version number alone. */
  public static final String BY_NUMBER =
      "A distributor's build may have fixes that its number does not show";

  /**
   * Returns a copy whose support ends on {@code day}, the date built into the vendor's jar. Returns
   * this object if that day is null or the endpoint overrides it, with its own date or by saying
   * that support has ended early.
   */
  Standing orSupportedUntil(@Nullable LocalDate day, LocalDate today) {
    return day == null
            || support instanceof Support.Ends
            || (support == Support.Undated.ENDED && day.isAfter(today))
        ? this
        : new Standing(exposure, new Support.Ends(day), newer);
  }

  /**
   * Returns the log lines about advisories, the end of support and a newer release, in this order,
   * each only if it applies.
   *
   * @param remark a text that ends the line about advisories
   */
  public List<LogText> lines(RunningVersion running, String remark, LocalDate today) {
    return Stream.of(
            aboutAdvisories(running, remark, today),
            aboutSupport(running, today),
            aboutRelease(running))
        .flatMap(Optional::stream)
        .toList();
  }

  Optional<LogText> aboutAdvisories(RunningVersion running, String remark, LocalDate today) {
    if (!(exposure instanceof Exposure.Affected affected)) {
      return Optional.empty();
    }
    var worst = affected.advisories().get(0);
    var size = affected.advisories().size();
    var advice = affected.advice();
    return Optional.of(
        LogLine.ADVISORIES.with(
            running.name(),
            running.version(),
            (affected.isComplete() ? "" : "at least ")
                + size
                + (size == 1 ? " advisory" : " advisories"),
            worst.id().isEmpty() ? "one without an id" : worst.id(),
            worst.severity() == Severity.UNKNOWN ? "not rated" : worst.severity().word(),
            PackageNames.of(worst, running.packages())
                    .map(names -> "It is filed under " + names + ". ")
                    .orElse("")
                + (advice == null ? "No fix is known" : advice.describe(size, today))
                + remark));
  }

  Optional<LogText> aboutSupport(RunningVersion running, LocalDate today) {
    if (!support.endsSoon(today)) {
      return Optional.empty();
    }
    var line = support.hasEnded(today) ? LogLine.SUPPORT_ENDED : LogLine.SUPPORT_ENDS;
    return Optional.of(
        line.with(
            running.name(),
            support instanceof Support.Ends ends ? ends.day().toString() : "an unknown day"));
  }

  private Optional<LogText> aboutRelease(RunningVersion running) {
    return Optional.ofNullable(newer)
        .map(latest ->
            LogLine.NEWER_RELEASE.with(running.name(), latest.toString(), running.version()));
  }
}
