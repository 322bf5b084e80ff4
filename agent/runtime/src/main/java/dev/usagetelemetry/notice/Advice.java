package dev.usagetelemetry.notice;

import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The version that a vulnerable server should update to.
 *
 * @param fixed how many advisories of the running version the update fixes
 * @param added how many other advisories affect the new version
 * @param mayBePublic false if only paying customers seem to get the version
 * @param nearer a smaller update that fixes as much but has worse support; null if there is none
 */
public record Advice(
    PlacedVersion version, int fixed, int added, boolean mayBePublic, @Nullable Nearer nearer) {

  /** A smaller update that fixes as many advisories, but whose release line has worse support. */
  record Nearer(PlacedVersion version, Support support) {}

  /**
   * A later version that fixes at least one advisory.
   *
   * @param flaws counts of what speaks against the version, compared in order, the most important
   *     first
   */
  private record Candidate(Advice advice, List<Integer> flaws, Support support) {}

  /**
   * Limits the versions that are checked against all advisories. Real responses name a few hundred
   * at most.
   */
  private static final int MAX_CANDIDATES = 1_000;

  /**
   * Chooses the version to update to, among the later ones that fix at least one advisory. It
   * prefers, in this order: public availability, fewest advisories (the most severe first),
   * complete advisory data, no preview, better support, the smallest update.
   *
   * @param own the advisories of the running version
   * @return null if no version is known to fix any of them
   */
  static @Nullable Advice of(
      Notices notices, PlacedVersion running, List<Advisory> own, LocalDate today) {
    Candidate nearest = null;
    Candidate best = null;
    for (var version : laterVersions(notices, running)) {
      var left = (int) own.stream().filter(advisory -> advisory.affects(version)).count();
      if (left == own.size()) {
        continue;
      }
      var all = notices.known().stream().filter(advisory -> advisory.affects(version)).toList();
      var mayBePublic = notices.mayBePublic(version, today);
      var advice = new Advice(version, own.size() - left, all.size() - left, mayBePublic, null);
      var next = new Candidate(advice, flaws(notices, advice, all), notices.supportOf(version));
      if (best == null || isLower(next.flaws(), best.flaws())) {
        nearest = next;
        best = next;
      } else if (next.flaws().equals(best.flaws())
          && rank(next.support(), today) < rank(best.support(), today)) {
        best = next;
      }
    }
    return best == null || nearest == null ? null : best.advice().orNearer(nearest);
  }

  private Advice orNearer(Candidate nearest) {
    var other = nearest.advice();
    return other.version.equals(version) || !mayBePublic || other.fixed != fixed
        ? this
        : new Advice(
            version, fixed, added, mayBePublic, new Nearer(other.version, nearest.support()));
  }

  /**
   * Returns the advice as a sentence for the log.
   *
   * @param advisories how many advisories affect the running version
   */
  String describe(int advisories, LocalDate today) {
    var all = advisories == 1 ? "it" : "them";
    return "Version "
        + version
        + " fixes "
        + (fixed == advisories ? all : fixed + " of them")
        + (added == 0 ? "" : ", but has " + added + " of its own")
        + (mayBePublic ? "" : ". It may not be a public release")
        + (nearer == null
            ? ""
            : ". So does "
                + nearer.version()
                + ", whose support "
                + drawback(nearer.support(), today));
  }

  private static String drawback(Support support, LocalDate today) {
    if (support.hasEnded(today)) {
      return "has ended";
    }
    return support instanceof Support.Ends ends ? "ends on " + ends.day() : "is not known";
  }

  /**
   * Returns the fixes and latest releases that come after the running version, in ascending order,
   * up to a limit.
   */
  private static List<PlacedVersion> laterVersions(Notices notices, PlacedVersion running) {
    return Stream.concat(
            notices.lines().stream().flatMap(line -> Stream.ofNullable(line.latest())),
            notices.known().stream().flatMap(Advisory::fixes))
        .filter(version -> running.isBefore(version) && !running.mayStandFor(version))
        .distinct()
        .sorted()
        .limit(MAX_CANDIDATES)
        .toList();
  }

  private static List<Integer> flaws(Notices notices, Advice advice, List<Advisory> advisories) {
    var version = advice.version();
    var flaws = new ArrayList<Integer>();
    flaws.add(advice.mayBePublic() ? 0 : 1);
    for (var severity : Severity.values()) {
      flaws.add((int) advisories.stream().filter(each -> each.severity() == severity).count());
    }
    flaws.add(notices.isUnclear(version) ? 1 : 0);
    flaws.add(version.isPreview() ? 1 : 0);
    return flaws;
  }

  /**
   * Ranks a release line's support; lower is better: known to go on for over 90 days, unknown,
   * ending within 90 days, ended.
   */
  private static int rank(Support support, LocalDate today) {
    if (support.endsSoon(today)) {
      return support.hasEnded(today) ? 3 : 2;
    }
    return support.lasts(today) ? 0 : 1;
  }

  private static boolean isLower(List<Integer> one, List<Integer> other) {
    for (var at = 0; at < one.size(); at++) {
      if (!one.get(at).equals(other.get(at))) {
        return one.get(at) < other.get(at);
      }
    }
    return false;
  }
}
