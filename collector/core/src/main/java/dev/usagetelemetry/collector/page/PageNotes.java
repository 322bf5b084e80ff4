package dev.usagetelemetry.collector.page;

import static java.util.stream.Collectors.toMap;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Subject;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature;
import dev.usagetelemetry.collector.figures.losses.Note;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides where on the page each note about missing data is shown.
 *
 * @param above the sentences at the top of the page, which no section repeats
 * @param today the day on which the figures were made
 */
record PageNotes(List<Note> notes, List<String> above, LocalDate today) {

  static PageNotes of(Figures figures, Figures.ProductFigures product) {
    return new PageNotes(
        figures.notes().stream().filter(note -> note.product().equals(product.id())).toList(),
        Stream.concat(gaps(figures).stream(), stale(figures).stream()).toList(),
        figures.made());
  }

  /**
   * Returns the notes about unreadable or missing days, and days in the future. They stand at the
   * top of the page, because a product whose only day is damaged has no section.
   */
  static List<String> gaps(Figures figures) {
    return new PageNotes(figures.notes(), List.of(), figures.made())
        .words(note ->
            note.cause() == Note.Cause.DAMAGED_DAYS
                || note.cause() == Note.Cause.FUTURE_DAYS
                || note.cause() == Note.Cause.TODAY_MISSING);
  }

  /**
   * Returns the notes about downloads that are out of date. If the messages of all products have
   * stopped, the note about the last of them comes first.
   */
  static List<String> stale(Figures figures) {
    var stops =
        figures.notes().stream()
            .filter(PageNotes::isStop)
            .collect(toMap(Note::product, Note::words));
    var last =
        figures.products().stream()
            .max(Comparator.comparing(Figures.ProductFigures::day))
            .map(product -> stops.get(product.id()));
    var downloads =
        new PageNotes(figures.notes(), List.of(), figures.made())
            .words(note -> note.cause() == Note.Cause.STALE_DOWNLOAD);
    return stops.size() == figures.products().size()
        ? Stream.concat(last.stream(), downloads.stream()).toList()
        : downloads;
  }

  private static boolean isStop(Note note) {
    return note.cause() == Note.Cause.STOPPED_MESSAGES || note.cause() == Note.Cause.SILENT_PRODUCT;
  }

  boolean isSilent() {
    return notes.stream().anyMatch(note -> note.cause() == Note.Cause.SILENT_PRODUCT);
  }

  /**
   * Returns whether the messages have stopped, and none of the last 7 days shows a feature's use.
   */
  boolean isSilentAbout(DeprecatedFeature feature) {
    var last = feature.lastUse();
    return isSilent() && (last == null || last.until().isBefore(today.minusWeeks(1)));
  }

  /**
   * Returns the notes about a product for the section "All products".
   *
   * @param isIncluded whether that section counts the product's nodes
   */
  List<String> inAllProducts(Figures.ProductFigures product, boolean isIncluded) {
    var words =
        words(note ->
            isIncluded
                ? (isStop(note) || note.cause() == Note.Cause.FEW_MESSAGES)
                    && !above.contains(note.words())
                : isStop(note));
    return words.stream()
        .map(each -> product.name() + (isIncluded ? ": " : " is not counted here. ") + each)
        .toList();
  }

  /**
   * Returns the notes for the top of a product's section: those about all its figures, and those
   * about dropped values or a changed unit in fields that have no chart.
   */
  List<String> atTheTop(Figures.ProductFigures product) {
    var top = new ArrayList<String>();
    for (var note : notes) {
      if (note.cause() == Note.Cause.EARLIER_FEW_MESSAGES) {
        continue;
      }
      if (note.field().isEmpty()) {
        top.add(note.words());
      } else if (product.charts().stream().noneMatch(chart -> note.isAbout(fieldOf(chart)))) {
        if (note.cause() == Note.Cause.DROPPED_VALUES) {
          top.add(note.field() + ": " + note.words());
        } else if (note.cause() == Note.Cause.UNKNOWN_UNIT) {
          top.add(note.words());
        }
      }
    }
    return top.stream().filter(words -> !above.contains(words)).distinct().toList();
  }

  /**
   * Returns the notes about a chart's field, and about the earlier thin days that the chart draws.
   *
   * @param isNested whether the chart stands in another one, which has the notes about the field
   */
  List<String> beside(Chart chart, boolean isNested) {
    var isOverTime = chart.kind() == Chart.Kind.LINE || chart.kind() == Chart.Kind.STACK;
    return words(note ->
        (!isNested && note.isAbout(fieldOf(chart)))
            || (isOverTime && note.cause() == Note.Cause.EARLIER_FEW_MESSAGES));
  }

  /**
   * Returns the notes about missing data for a deprecated feature. The note that some releases lack
   * its field is left out, because the feature's entry already counts those installations.
   */
  List<String> beside(DeprecatedFeature feature) {
    return words(
        note -> note.isAbout(feature.feature()) && note.cause() != Note.Cause.RELEASES_DIFFER);
  }

  /**
   * Returns a chart's field. The standard charts of versions and components have it as their id.
   */
  private static String fieldOf(Chart chart) {
    return chart.subject() instanceof Subject.Field(_, var name) ? name : chart.id();
  }

  private List<String> words(Predicate<Note> isWanted) {
    return notes.stream().filter(isWanted).map(Note::words).distinct().toList();
  }
}
