package dev.usagetelemetry.collector.release;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The first row of a table of versions: which column has what. Each is -1 if there is none. */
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

  /** Empty if the cells are not names of columns. */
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

  /** {@code releaseDate} and {@code Release_Date} are {@code release date}. */
  private static String words(String name) {
    return name.replaceAll("([a-z])([A-Z])", "$1 $2")
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\d]+", " ")
        .strip();
  }

  /** The first column with such a name, which no other takes after it. */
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

  /** Whether rows can be read by these names. If not, they are read by their order. */
  boolean areComplete() {
    return product >= 0 && (released >= 0 || supportEnds >= 0);
  }
}
