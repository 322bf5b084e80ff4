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
 * Keeps the notices (advisories, end of support, newer releases) about a server and its libraries,
 * and logs each change once.
 */
public final class NoticeBoard {

  /**
   * The most lines about advisories and support that are logged for all of a server's libraries
   * together. One more line says how many were left out.
   */
  private static final int MAX_LINES_FOR_PARTS = 4;

  private static final String REMARK = ". " + Standing.BY_NUMBER;

  private final String product;
  private final @Nullable LocalDate supportEnds;
  private final Clock clock;

  /** The lines that have been logged and need not be repeated. Used only by the agent's thread. */
  private final List<String> logged = new ArrayList<>(3);

  private volatile Known known;

  /**
   * A running version, with what the endpoint has said about it.
   *
   * @param needsDates whether unknown support is logged as "not checked"; false for one of the
   *     {@link UndatedParts}, unless its line has ended
   * @param hasUncheckedLibraries true for a component that has libraries whose versions no message
   *     reports
   */
  private record Assessment(
      RunningVersion running,
      Standing standing,
      boolean needsDates,
      boolean hasUncheckedLibraries) {

    static Assessment ofServer(RunningVersion running, Standing standing) {
      return new Assessment(running, standing, true, false);
    }
  }

  /**
   * What the endpoint's last response has said.
   *
   * @param parts the components and libraries, ordered by their most severe advisory
   */
  private record Known(ResponseKind response, Assessment server, List<Assessment> parts) {}

  private enum ResponseKind {
    NONE_YET,
    WITHOUT_NOTICES,
    WITH_NOTICES
  }

  /**
   * Creates the store of notices.
   *
   * @param product the product's name for people
   * @param supportEnds the first day without support, as the vendor has built it into the jar; null
   *     if there is none
   */
  public NoticeBoard(String product, @Nullable LocalDate supportEnds, Clock clock) {
    this.product = product;
    this.supportEnds = supportEnds;
    this.clock = clock;
    var server = new RunningVersion("", product, "", List.of());
    this.known =
        new Known(
            ResponseKind.NONE_YET, Assessment.ofServer(server, Standing.NOT_CHECKED), List.of());
  }

  /**
   * Replaces the stored notices with those of the endpoint's latest response.
   *
   * @param notices empty if the response had none
   * @param inside the components and libraries in the server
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
            notices.isPresent() ? ResponseKind.WITH_NOTICES : ResponseKind.WITHOUT_NOTICES,
            Assessment.ofServer(named, standingOf(notices, named)),
            parts);
  }

  private Assessment ofPart(Optional<Notices> notices, RunningVersion part) {
    var id = UndatedParts.contains(part.id()) ? part.id() : part.name();
    var hasEnded =
        UndatedParts.endOf(id, part.version()).filter(end -> end.isReachedOn(today())).isPresent();
    return new Assessment(
        part,
        standingOf(notices, part),
        !UndatedParts.contains(id) || hasEnded || notices.filter(Notices::hasDates).isPresent(),
        notices.filter(own -> !own.components().isEmpty()).isPresent());
  }

  private Standing standingOf(Optional<Notices> notices, RunningVersion running) {
    return PlacedVersion.ofServer(running.version())
        .flatMap(placed -> notices.map(own -> own.about(placed, today())))
        .orElse(Standing.NOT_CHECKED);
  }

  private static Severity worst(Assessment assessment) {
    var advisories = assessment.standing().exposure().advisories();
    return advisories.isEmpty() ? Severity.UNKNOWN : advisories.get(0).severity();
  }

  private LocalDate today() {
    return clock.instant().atOffset(ZoneOffset.UTC).toLocalDate();
  }

  /**
   * Returns what is known about the version of the server itself, without its components and
   * libraries.
   */
  public Standing standing() {
    return server(known).standing();
  }

  private Assessment server(Known now) {
    var answered = now.server();
    return Assessment.ofServer(
        answered.running(), answered.standing().orSupportedUntil(supportEnds, today()));
  }

  private List<Assessment> all(Known now) {
    return Stream.concat(Stream.of(server(now)), now.parts().stream()).toList();
  }

  /**
   * Returns the advisories of the server and all its libraries, each id once. Without any, the
   * result is {@code CLEAR} if everything was fully checked, and otherwise {@code NOT_CHECKED}.
   */
  public Exposure exposure() {
    var all = all(known);
    var each = all.stream().map(assessment -> assessment.standing().exposure()).toList();
    var advisories = new ArrayList<Advisory>();
    each.forEach(exposure -> advisories.addAll(exposure.advisories()));
    advisories.sort(Advisory.WORST_FIRST);
    var ids = new HashSet<String>();
    advisories.removeIf(advisory -> !advisory.id().isEmpty() && !ids.add(advisory.id()));
    var isComplete =
        all.stream().noneMatch(Assessment::hasUncheckedLibraries)
            && each.stream()
                .allMatch(exposure ->
                    exposure instanceof Exposure.Affected affected
                        ? affected.isComplete()
                        : exposure == Exposure.NoFinding.CLEAR);
    if (advisories.isEmpty()) {
      return isComplete ? Exposure.NoFinding.CLEAR : Exposure.NoFinding.NOT_CHECKED;
    }
    return new Exposure.Affected(advisories, isComplete, null);
  }

  /**
   * Returns the lines about everything that needs attention today, whether or not they have been
   * logged.
   */
  public List<LogText> lines() {
    var now = known;
    return Stream.concat(linesOfServer(now).stream(), linesOfParts(now).stream()).toList();
  }

  private List<LogText> linesOfServer(Known now) {
    var server = server(now);
    return server.standing().lines(server.running(), REMARK, today());
  }

  /**
   * Returns the lines on advisories and support for the server's libraries. Their newer releases
   * are not mentioned, since those come with the server's.
   */
  private List<LogText> linesOfParts(Known now) {
    return Stream.concat(
            now.parts().stream()
                .map(each -> each.standing().aboutAdvisories(each.running(), REMARK, today())),
            now.parts().stream().map(each -> each.standing().aboutSupport(each.running(), today())))
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Returns up to two log lines, on what was checked for advisories and support and is fine, and on
   * what was not checked. Empty before the endpoint's first response.
   */
  public List<LogText> scope() {
    var now = known;
    if (now.response() == ResponseKind.NONE_YET) {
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
            clause("the libraries of ", all, Assessment::hasUncheckedLibraries),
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
      String beginning, List<Assessment> all, Predicate<Assessment> holds) {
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
   * Logs the notices that have not been logged yet. A notice is logged again only if it has
   * disappeared from the endpoint's notices and then comes back.
   *
   * @param log writes a line, and returns whether it was shown
   */
  public void logChanges(Predicate<LogText> log) {
    var now = known;
    var lines = new ArrayList<>(linesOfServer(now));
    var ofParts = linesOfParts(now);
    lines.addAll(ofParts.subList(0, Math.min(ofParts.size(), MAX_LINES_FOR_PARTS)));
    if (ofParts.size() > MAX_LINES_FOR_PARTS) {
      lines.add(LogLine.MORE_NOTICES.with(String.valueOf(ofParts.size() - MAX_LINES_FOR_PARTS)));
    }
    lines.addAll(scope());
    if (now.response() == ResponseKind.WITH_NOTICES) {
      logged.retainAll(lines.stream().map(LogText::toString).toList());
    }
    for (var line : lines) {
      if (!logged.contains(line.toString()) && log.test(line)) {
        logged.add(line.toString());
      }
    }
  }
}
