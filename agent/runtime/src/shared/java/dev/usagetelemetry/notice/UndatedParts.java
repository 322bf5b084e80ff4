package dev.usagetelemetry.notice;

import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The libraries that endoflife.date does not list, and the release lines that their makers have
 * ended (collector/docs/advisories.md names the sources). The agent and the collector both compile
 * this class, so that they agree. The list is fixed, since a downloaded file that has lost Tomcat's
 * dates must not make every Tomcat look supported.
 */
@NullMarked
public final class UndatedParts {

  private static final List<String> IDS =
      List.of(
          "agroal",
          "grpc",
          "h2",
          "hikaricp",
          "jackson",
          "jgroups",
          "logback",
          "netty",
          "pekko-http",
          "snakeyaml",
          "undertow",
          "vertx");

  /**
   * Consecutive release lines of a library whose end of support is announced.
   *
   * @param from the first of these lines
   * @param before the first line that is not among them
   * @param day the first day without support; null if support has ended on an unknown day
   */
  public record End(String id, String from, String before, @Nullable LocalDate day) {

    public boolean isReachedOn(LocalDate today) {
      return day == null || !day.isAfter(today);
    }

    private boolean includes(PlacedVersion line) {
      return !line.isBefore(PlacedVersion.of(from).orElseThrow())
          && line.isBefore(PlacedVersion.of(before).orElseThrow());
    }
  }

  private static final List<End> ENDS =
      List.of(
          new End("grpc", "0", "1.76", null),
          new End("h2", "0", "2.3", null),
          new End("jackson", "0", "2.18", null),
          new End("jackson", "2.19", "2.21", null),
          new End("jackson", "2.22", "2.23", null),
          new End("jackson", "3.0", "3.1", null),
          new End("jackson", "3.2", "3.3", null),
          new End("logback", "0", "1.5", null),
          new End("netty", "0", "4.1", null),
          new End("netty", "4.1", "4.2", LocalDate.of(2027, 7, 1)),
          new End("undertow", "0", "2.2", null),
          new End("vertx", "0", "4", null),
          new End("vertx", "4", "5", LocalDate.of(2027, 5, 1)));

  /** Matches the release line at the start of a version, whatever a distributor has appended. */
  private static final Pattern LINE = Pattern.compile("[vV]?\\d+\\.\\d+");

  private UndatedParts() {}

  /** Returns the announced end of a version's release line, if any. Ignores the case of the id. */
  public static Optional<End> endOf(String idOrName, String version) {
    var numbers = LINE.matcher(version);
    var ends = ENDS.stream().filter(end -> end.id().equalsIgnoreCase(idOrName));
    return PlacedVersion.ofServer(numbers.lookingAt() ? numbers.group() : "")
        .flatMap(line -> ends.filter(end -> end.includes(line)).findFirst());
  }

  /** Returns whether endoflife.date is known to lack this library. Ignores case. */
  public static boolean contains(String idOrName) {
    return IDS.contains(idOrName.toLowerCase(Locale.ROOT));
  }
}
