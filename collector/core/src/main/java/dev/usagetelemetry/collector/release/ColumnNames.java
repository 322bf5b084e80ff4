package dev.usagetelemetry.collector.release;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The column indexes found in the header row of a table of versions. An index is -1 if the table
 * lacks that column.
 */
record ColumnNames(int product, int version, int released, int supportEnds) {

  private static final Pattern VERSION =
      Pattern.compile("(product |release )?(versions?|tag)( number| no)?");
  private static final Pattern RELEASE = Pattern.compile("release");
  private static final Pattern PRODUCT =
      Pattern.compile("(product|server|software|component|project)( name| id)?|name|id");
  private static final Pattern END_OF_LIFE = Pattern.compile(".*\\b(eol|end of life)\\b.*");
  private static final Pattern END =
      Pattern.compile(".*\\b(eos|ends?|until|expir\\w+)\\b.*|support(ed)?");
  private static final Pattern START =
      Pattern.compile(
          "((release|ga|initial release) )?date|(released|published|available)( on| at| since)?|ga|since|release");

  /**
   * Parses a table's header row. Returns empty if no cell names a version column, or if any cell
   * contains a digit.
   */
  static Optional<ColumnNames> of(List<String> cells) {
    var names =
        cells.stream().map(ColumnNames::words).collect(Collectors.toCollection(ArrayList::new));
    if (String.join("", names).matches(".*\\d.*")) {
      return Optional.empty();
    }
    var version = take(names, VERSION, RELEASE);
    var ends = take(names, END_OF_LIFE, END);
    var columns = new ColumnNames(take(names, PRODUCT), version, take(names, START), ends);
    return version < 0 ? Optional.empty() : Optional.of(columns);
  }

  private static String words(String name) {
    return name.replaceAll("([a-z])([A-Z])", "$1 $2")
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\d]+", " ")
        .strip();
  }

  /**
   * Returns the index of the first name that matches, trying the patterns in order, or -1. It
   * blanks that name, so that no column is assigned twice.
   */
  private static int take(List<String> names, Pattern... best) {
    for (var pattern : best) {
      for (var at = 0; at < names.size(); at++) {
        if (pattern.matcher(names.get(at)).matches()) {
          names.set(at, "");
          return at;
        }
      }
    }
    return -1;
  }

  /**
   * Returns whether the header names a product column and a date column, so that rows can be read
   * by column name.
   */
  boolean areComplete() {
    return product >= 0 && (released >= 0 || supportEnds >= 0);
  }
}
