package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature;
import dev.usagetelemetry.collector.figures.losses.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Decides where on the page each note about missing data is shown. */
record PageNotes(List<Note> notes) {
  static PageNotes of(Figures figures, Figures.ProductFigures product) {
    return new PageNotes(
        figures.notes().stream().filter(note -> note.product().equals(product.id())).toList());
  }

  /**
   * Returns the notes about unreadable days and days in the future. They stand at the top of the
   * page, because a product whose only day is damaged has no section.
   */
  static List<String> gaps(Figures figures) {
    return new PageNotes(figures.notes())
        .words(
            note ->
                note.cause() == Note.Cause.DAMAGED_DAYS || note.cause() == Note.Cause.FUTURE_DAYS);
  }

  static List<String> stale(Figures figures) {
    return new PageNotes(figures.notes()).words(note -> note.cause() == Note.Cause.STALE_DOWNLOAD);
  }

  /**
   * Returns the notes for the top of a product's section: those about all its figures, and those
   * about dropped values or a changed unit in fields that have no chart.
   */
  List<String> atTheTop(Figures.ProductFigures product) {
    var top = new ArrayList<String>();
    for (var note : notes) {
      if (note.field().isEmpty()) {
        top.add(note.words());
      } else if (product.charts().stream().noneMatch(chart -> note.isAbout(chart.id()))) {
        if (note.cause() == Note.Cause.DROPPED_VALUES) {
          top.add(note.field() + ": " + note.words());
        } else if (note.cause() == Note.Cause.UNKNOWN_UNIT) {
          top.add(note.words());
        }
      }
    }
    return top.stream().distinct().toList();
  }

  List<String> beside(Chart chart) {
    return words(note -> note.isAbout(chart.id()));
  }

  /**
   * Returns the notes about missing data for a deprecated feature. The note that some releases lack
   * its field is left out, because the feature's entry already counts those installations.
   */
  List<String> beside(DeprecatedFeature feature) {
    return words(
        note -> note.isAbout(feature.feature()) && note.cause() != Note.Cause.RELEASES_DIFFER);
  }

  private List<String> words(Predicate<Note> isWanted) {
    return notes.stream().filter(isWanted).map(Note::words).distinct().toList();
  }
}
