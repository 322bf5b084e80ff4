package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.suppression.Completeness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;

/**
 * The days, up to today, whose messages are missing in whole or in part.
 *
 * @param days those whose messages are stored but cannot be read
 * @param thin those on which far fewer messages than usual arrived
 */
public record Gaps(List<LocalDate> days, List<LocalDate> thin) {

  public Gaps(List<LocalDate> days) {
    this(days, List.of());
  }

  /** Finds the stored days of a product that are not among its {@code readable} files. */
  public static Gaps of(DataFolder data, Product product, List<Path> readable, LocalDate today) {
    try {
      return new Gaps(
          data.gaps(product.id(), readable).stream().filter(day -> !day.isAfter(today)).toList());
    } catch (IOException unlisted) {
      throw new UncheckedIOException(unlisted);
    }
  }

  public static Gaps union(Collection<Gaps> all) {
    return new Gaps(all.stream().flatMap(gaps -> gaps.days.stream()).distinct().toList());
  }

  /** Returns whether the day {@code first} or any later day cannot be read. */
  public boolean anySince(LocalDate first) {
    return days.stream().anyMatch(day -> !day.isBefore(first));
  }

  /** Returns {@code INCOMPLETE} if the day {@code first} or a later day is unreadable or thin. */
  public Completeness completenessSince(LocalDate first) {
    return Completeness.COMPLETE.unless(anySince(first) || !thin.stream().allMatch(first::isAfter));
  }
}
