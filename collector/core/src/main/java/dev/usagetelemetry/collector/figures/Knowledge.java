package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.figures.losses.Note;
import dev.usagetelemetry.collector.release.AsOf;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says how recent the downloaded data about vulnerabilities and support is. A component is null if
 * no such file was given.
 *
 * @param support the date of the end-of-support data
 */
public record Knowledge(@Nullable AsOf advisories, @Nullable AsOf support) {

  public static final Knowledge NONE = new Knowledge(null, null);

  static Knowledge of(Catalog catalog) {
    return new Knowledge(
        catalog.advisories().asOf().orElse(null), catalog.supportAsOf().orElse(null));
  }

  /**
   * Returns a note for each download that is out of date. The notes name no file, because the page
   * may be public.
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
