package dev.usagetelemetry.notice;

import dev.usagetelemetry.model.LogLine;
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
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what is known about the versions of a server, its components and its libraries, and says
 * each change once.
 */
public final class NoticeBoard {

  /** In the log, for all components and libraries together, beside the server's own three. */
  private static final int MOST_LINES_OF_PARTS = 4;

  private static final String REMARK = ". " + Standing.BY_NUMBER;

  private final String product;
  private final @Nullable LocalDate supportEnds;
  private final Clock clock;

  /** Used only by the agent's thread. */
  private final List<String> said = new ArrayList<>(3);

  private volatile Known known;

  /**
   * A version that runs, with what is known about it.
   *
   * @param needsDates false for a part whose makers publish no ends of support, unless the answer
   *     has some. The log then says nothing about its support
   * @param hasUncheckedLibraries true for a component whose libraries no message reports
   */
  private record Verdict(
      RunningVersion running,
      Standing standing,
      boolean needsDates,
      boolean hasUncheckedLibraries) {

    static Verdict ofServer(RunningVersion running, Standing standing) {
      return new Verdict(running, standing, true, false);
    }
  }

  /**
   * What the last answer has said.
   *
   * @param parts the components and libraries, the one with the most severe advisory first
   */
  private record Known(Answer answer, Verdict server, List<Verdict> parts) {}

  private enum Answer {
    NONE_YET,
    WITHOUT_NOTICES,
    WITH_NOTICES
  }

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
    var server = new RunningVersion("", product, "", List.of());
    this.known =
        new Known(Answer.NONE_YET, Verdict.ofServer(server, Standing.NOT_CHECKED), List.of());
  }

  /**
   * Takes the answer to a message in place of the one before, so that nothing stale stays.
   *
   * @param inside the components and libraries
   */
  public void answered(
      Optional<Notices> notices, RunningVersion server, List<RunningVersion> inside) {
    var parts =
        inside.stream()
            .map(each -> ofPart(notices.map(all -> all.components().get(each.id())), each))
            .sorted(Comparator.comparing(NoticeBoard::worst))
            .toList();
    var named = new RunningVersion(server.id(), product, server.version(), server.packages());
    known =
        new Known(
            notices.isPresent() ? Answer.WITH_NOTICES : Answer.WITHOUT_NOTICES,
            Verdict.ofServer(named, standingOf(notices, named)),
            parts);
  }

  private Verdict ofPart(Optional<Notices> notices, RunningVersion part) {
    var isUndated = UndatedParts.contains(part.id()) || UndatedParts.contains(part.name());
    return new Verdict(
        part,
        standingOf(notices, part),
        !isUndated || notices.filter(Notices::hasDates).isPresent(),
        notices.filter(own -> !own.components().isEmpty()).isPresent());
  }

  private Standing standingOf(Optional<Notices> notices, RunningVersion running) {
    return PlacedVersion.ofServer(running.version())
        .flatMap(placed -> notices.map(own -> own.about(placed, today())))
        .orElse(Standing.NOT_CHECKED);
  }

  private static Severity worst(Verdict verdict) {
    var advisories = verdict.standing().exposure().advisories();
    return advisories.isEmpty() ? Severity.UNKNOWN : advisories.get(0).severity();
  }

  private LocalDate today() {
    return clock.instant().atOffset(ZoneOffset.UTC).toLocalDate();
  }

  /** That of the server itself. */
  public Standing standing() {
    return server(known).standing();
  }

  private Verdict server(Known now) {
    var answered = now.server();
    return Verdict.ofServer(
        answered.running(), answered.standing().orSupportedUntil(supportEnds, today()));
  }

  private List<Verdict> all(Known now) {
    return Stream.concat(Stream.of(server(now)), now.parts().stream()).toList();
  }

  /** That of the server with all its parts, each id once. It is clear only if each of them is. */
  public Exposure exposure() {
    var all = all(known);
    var each = all.stream().map(verdict -> verdict.standing().exposure()).toList();
    var advisories = new ArrayList<Advisory>();
    each.forEach(exposure -> advisories.addAll(exposure.advisories()));
    advisories.sort(Advisory.WORST_FIRST);
    var ids = new HashSet<String>();
    advisories.removeIf(advisory -> !advisory.id().isEmpty() && !ids.add(advisory.id()));
    var isComplete =
        all.stream().noneMatch(Verdict::hasUncheckedLibraries)
            && each.stream()
                .allMatch(
                    exposure ->
                        exposure instanceof Exposure.Affected affected
                            ? affected.isComplete()
                            : exposure == Exposure.NoFinding.CLEAR);
    if (advisories.isEmpty()) {
      return isComplete ? Exposure.NoFinding.CLEAR : Exposure.NoFinding.NOT_CHECKED;
    }
    return new Exposure.Affected(advisories, isComplete, null);
  }

  /** What needs attention today, whether it has been said or not. */
  public List<LogText> lines() {
    var now = known;
    return Stream.concat(linesOfServer(now).stream(), linesOfParts(now).stream()).toList();
  }

  private List<LogText> linesOfServer(Known now) {
    var server = server(now);
    return server.standing().lines(server.running(), REMARK, today());
  }

  /** A newer release of a part is no news: it comes with one of the server. */
  private List<LogText> linesOfParts(Known now) {
    return Stream.concat(
            now.parts().stream()
                .map(each -> each.standing().aboutAdvisories(each.running(), REMARK, today())),
            now.parts().stream().map(each -> each.standing().aboutSupport(each.running(), today())))
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * What {@link #lines} is silent about: one line for what was checked and is clear, and one for
   * what was not checked. There are none before the first answer.
   */
  public List<LogText> scope() {
    var now = known;
    if (now.answer() == Answer.NONE_YET) {
      return List.of();
    }
    var all = all(now);
    var clear =
        Stream.of(
            clause(
                "no known advisory affects ",
                all,
                each -> each.standing().exposure() == Exposure.NoFinding.CLEAR),
            clause("support goes on for ", all, each -> each.standing().support().lasts(today())));
    var notChecked =
        Stream.of(
            clause(
                "the advisories of ",
                all,
                each -> each.standing().exposure() == Exposure.NoFinding.NOT_CHECKED),
            clause("the libraries of ", all, Verdict::hasUncheckedLibraries),
            clause(
                "the support of ",
                all,
                each ->
                    each.needsDates() && each.standing().support() == Support.Undated.NOT_CHECKED));
    return Stream.of(line(LogLine.CHECKED, clear), line(LogLine.NOT_CHECKED, notChecked))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<String> clause(
      String beginning, List<Verdict> all, Predicate<Verdict> holds) {
    var names =
        all.stream()
            .filter(holds)
            .map(each -> each.running().describe())
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? Optional.empty() : Optional.of(beginning + names);
  }

  private static Optional<LogText> line(LogLine line, Stream<Optional<String>> clauses) {
    var text = clauses.flatMap(Optional::stream).collect(Collectors.joining("; "));
    return text.isEmpty() ? Optional.empty() : Optional.of(line.with(text));
  }

  /**
   * Says what is new. After an answer without notices, what was said before is not repeated.
   *
   * @param log tells whether a line was shown
   */
  public void sayChanges(Predicate<LogText> log) {
    var now = known;
    var lines = new ArrayList<>(linesOfServer(now));
    var ofParts = linesOfParts(now);
    lines.addAll(ofParts.subList(0, Math.min(ofParts.size(), MOST_LINES_OF_PARTS)));
    if (ofParts.size() > MOST_LINES_OF_PARTS) {
      lines.add(LogLine.MORE_NOTICES.with(String.valueOf(ofParts.size() - MOST_LINES_OF_PARTS)));
    }
    lines.addAll(scope());
    if (now.answer() == Answer.WITH_NOTICES) {
      said.retainAll(lines.stream().map(LogText::toString).toList());
    }
    for (var line : lines) {
      if (!said.contains(line.toString()) && log.test(line)) {
        said.add(line.toString());
      }
    }
  }
}
