package dev.usagetelemetry.notice;

import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.report.RunningVersion;
import dev.usagetelemetry.version.PlacedVersion;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what is known about the versions of a server and its components, and says each change once.
 */
public final class NoticeBoard {

  /** For all components together, beside the server's own three. */
  private static final int MOST_LINES_OF_COMPONENTS = 4;

  private static final String REMARK = ". " + Standing.BY_NUMBER;

  private final String product;
  private final @Nullable LocalDate supportEnds;
  private final Clock clock;

  /** Used only by the agent's thread. */
  private final List<String> said = new ArrayList<>(3);

  private volatile Standing answered = Standing.UNKNOWN;

  /** By their names, the one with the most severe advisory first. */
  private volatile List<Map.Entry<String, Standing>> components = List.of();

  /**
   * Knows only what the jar says.
   *
   * @param product as people call it
   * @param supportEnds as the vendor's jar has it; null if it has none
   */
  public NoticeBoard(String product, @Nullable LocalDate supportEnds, Clock clock) {
    this.product = product;
    this.supportEnds = supportEnds;
    this.clock = clock;
  }

  /**
   * Takes the answer to a message in place of the one before, so that nothing stale stays.
   *
   * @param version of the server; empty if it is not known
   */
  public void answered(Optional<Notices> notices, String version, List<RunningVersion> inside) {
    var found = new ArrayList<Map.Entry<String, Standing>>();
    for (var each : inside) {
      var own = notices.map(all -> all.components().get(each.id()));
      if (own.isPresent()) {
        found.add(Map.entry(each.name(), about(own.get(), each.version())));
      } else if (notices.isPresent() && each.version().isEmpty()) {
        // The message has not named it, so the answer cannot clear it.
        found.add(Map.entry(each.name(), Standing.UNKNOWN));
      }
    }
    found.sort(Comparator.comparing(each -> worst(each.getValue())));
    components = List.copyOf(found);
    answered = notices.map(all -> about(all, version)).orElse(Standing.UNKNOWN);
  }

  private Standing about(Notices notices, String version) {
    return PlacedVersion.ofServer(version)
        .map(placed -> notices.about(placed, today()))
        .orElse(Standing.UNKNOWN);
  }

  private static Severity worst(Standing of) {
    var advisories = of.advisories();
    return advisories == null || advisories.isEmpty()
        ? Severity.UNKNOWN
        : advisories.get(0).severity();
  }

  private LocalDate today() {
    return clock.instant().atOffset(ZoneOffset.UTC).toLocalDate();
  }

  /** That of the server itself. */
  public Standing standing() {
    return answered.orSupportedUntil(supportEnds, today());
  }

  /**
   * Those of the server and of its components, each id once, the most severe first.
   *
   * @return null if none is known, but there may be some
   */
  public @Nullable List<Advisory> advisories() {
    var parts = new ArrayList<>(List.of(answered));
    components.forEach(each -> parts.add(each.getValue()));
    var all = new ArrayList<Advisory>();
    parts.forEach(part -> Optional.ofNullable(part.advisories()).ifPresent(all::addAll));
    all.sort(Advisory.WORST_FIRST);
    var ids = new HashSet<String>();
    all.removeIf(each -> !each.id().isEmpty() && !ids.add(each.id()));
    var isKnown =
        parts.get(0).advisories() != null && parts.stream().allMatch(Standing::isComplete);
    return all.isEmpty() && !isKnown ? null : all;
  }

  /**
   * What holds today, whether it has been said or not. A component's newer release is no news: it
   * comes with one of the server.
   */
  public List<LogText> lines() {
    var inside = new ArrayList<LogText>();
    for (var each : components) {
      each.getValue().aboutAdvisories(each.getKey(), REMARK).ifPresent(inside::add);
    }
    for (var each : components) {
      each.getValue().aboutSupport(each.getKey(), today()).ifPresent(inside::add);
    }
    var lines = new ArrayList<>(standing().lines(product, REMARK, today()));
    lines.addAll(inside.subList(0, Math.min(inside.size(), MOST_LINES_OF_COMPONENTS)));
    return lines;
  }

  /**
   * Says what is new. An answer without notices is no change, so nothing is repeated after it.
   *
   * @param log tells whether a line was shown
   */
  public void sayChanges(Predicate<LogText> log) {
    var lines = lines();
    if (answered.version() != null || !components.isEmpty()) {
      said.retainAll(lines.stream().map(LogText::toString).toList());
    }
    for (var line : lines) {
      if (!said.contains(line.toString()) && log.test(line)) {
        said.add(line.toString());
      }
    }
  }
}
