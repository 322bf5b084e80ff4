package dev.usagetelemetry.collector.suppression;

import java.util.List;

/** The bounds for a true count that a reader can infer from the published figures. */
public record CountRange(Figure least, Figure most) {

  public static CountRange exact(Figure count) {
    return new CountRange(count, count);
  }

  static CountRange of(long least, long most) {
    return new CountRange(new Figure(least), new Figure(most));
  }

  public static CountRange sum(List<CountRange> parts) {
    return of(
        parts.stream().mapToLong(CountRange::from).sum(),
        parts.stream().mapToLong(CountRange::to).sum());
  }

  /** Returns the bounds for an unknown part of this count. */
  public CountRange anyPart() {
    return of(0, to());
  }

  /** Returns the bounds for what this count leaves of a total. */
  public CountRange restOf(Figure total) {
    var all = total.number().longValue();
    return of(Math.max(0, all - to()), all - from());
  }

  /** Returns the whole percentages of a total between which this count lies. */
  public CountRange percentOf(Figure total) {
    var all = total.number().longValue();
    return of(100 * from() / all, Math.min(100, (100 * to() + all - 1) / all));
  }

  private long from() {
    return least.number().longValue();
  }

  private long to() {
    return most.number().longValue();
  }

  /** Formats the range as "40", "40 to 59" or "up to 19". */
  @Override
  public String toString() {
    return least.equals(most) ? least.toString() : (least.isZero() ? "up" : least) + " to " + most;
  }
}
