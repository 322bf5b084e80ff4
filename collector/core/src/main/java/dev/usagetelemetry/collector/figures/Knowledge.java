package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.figures.losses.Note;
import dev.usagetelemetry.collector.release.AsOf;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The dates of the collector's advisories and of its end-of-support data. Each is null if the
 * collector was given no such file.
 */
public record Knowledge(@Nullable AsOf advisories, @Nullable AsOf support) {

  static Knowledge of(Catalog catalog) {
    return new Knowledge(
        catalog.advisories().asOf().orElse(null), catalog.supportAsOf().orElse(null));
  }

  /**
   * Returns a note if the advisories are out of date, and one if the support dates are. The notes
   * name no file, because the page may be public.
   */
  List<Note> notes(LocalDate today) {
    var notes = new ArrayList<Note>();
    if (advisories != null && advisories.isStale(today)) {
      notes.add(stale("The advisories are as of %s, so newer ones are missing.", advisories));
    }
    if (support != null && support.isStale(today)) {
      notes.add(stale("The ends of support are as of %s, and may have changed.", support));
    }
    return notes;
  }

  private static Note stale(String words, AsOf asOf) {
    return new Note("", "", Note.Cause.STALE_DOWNLOAD, words.formatted(asOf.day()));
  }
}
