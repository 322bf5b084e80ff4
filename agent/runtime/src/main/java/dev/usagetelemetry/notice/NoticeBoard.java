package dev.usagetelemetry.notice;

import dev.usagetelemetry.model.LogText;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Keeps what is known about a server's version, and says each change once. */
public final class NoticeBoard {

  private final String product;
  private final @Nullable LocalDate supportEnds;
  private final Clock clock;

  /** Used only by the agent's thread. */
  private final List<String> said = new ArrayList<>(3);

  private volatile Standing answered = Standing.UNKNOWN;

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
  public void answered(Optional<Notices> notices, String version) {
    answered =
        notices.flatMap(all -> PlacedVersion.of(version).map(all::about)).orElse(Standing.UNKNOWN);
  }

  public Standing standing() {
    return answered.orSupportedUntil(supportEnds);
  }

  /** What holds today, whether it has been said or not. */
  public List<LogText> lines() {
    return standing().lines(product, clock.instant().atOffset(ZoneOffset.UTC).toLocalDate());
  }

  /**
   * Says what is new. An answer without notices is no change, so nothing is repeated after it.
   *
   * @param log tells whether a line was shown
   */
  public void sayChanges(Predicate<LogText> log) {
    var lines = lines();
    if (answered.version() != null) {
      said.retainAll(lines.stream().map(LogText::toString).toList());
    }
    for (var line : lines) {
      if (!said.contains(line.toString()) && log.test(line)) {
        said.add(line.toString());
      }
    }
  }
}
