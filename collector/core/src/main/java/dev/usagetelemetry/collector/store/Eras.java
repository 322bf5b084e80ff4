package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.schema.Deprecation;
import dev.usagetelemetry.collector.schema.Era;
import dev.usagetelemetry.collector.schema.Product;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the {@link Era} of a message by its version, mostly in SQL. */
public final class Eras {
  private static final Pattern NUMBERS = Pattern.compile(Era.NUMBERS);

  private Eras() {}

  /**
   * Makes "not used" NULL where a release lacks the word that would show the use. {@link
   * PackedDays} does so for the tokens of a tally.
   *
   * @param isUsed a condition for rows with the column {@code version}
   */
  public static String ifReportable(Product product, Deprecation feature, String isUsed) {
    if (feature.word().isEmpty()) {
      return isUsed;
    }
    var hasWord =
        among(
            product,
            number(product, "version"),
            era -> product.history().mayReport(era, feature.fields().get(0), feature.word()));
    return "CASE WHEN %1$s OR (%2$s) THEN %2$s END".formatted(hasWord, isUsed);
  }

  /** The era of a version. */
  static Era of(Product product, String version) {
    var eras = product.history().eras();
    var numbers = NUMBERS.matcher(version);
    if (!numbers.find()) {
      return eras.get(0);
    }
    var own = Stream.of(numbers.group(1).split("\\.", -1)).mapToLong(Long::parseLong).toArray();
    var filled = Arrays.copyOf(own, Era.LENGTH);
    return eras.stream()
        .filter(
            era ->
                Arrays.compare(era.from().stream().mapToLong(Long::longValue).toArray(), filled)
                    <= 0)
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  /** The place of a version's era in the product's history. */
  public static String number(Product product, String version) {
    var eras = product.history().eras();
    if (eras.size() == 1) {
      return "0";
    }
    var beginnings = eras.stream().skip(1).map(Era::from).toList();
    var numbers =
        "string_split(nullif(regexp_extract(%s, %s, 1), ''), '.')::BIGINT[]"
            .formatted(version, DuckDb.quoteLiteral(Era.NUMBERS));
    // The outer lambda only names the numbers, so that they are parsed once.
    return "list_transform([%s], lambda own: CASE WHEN own IS NULL THEN 0 ELSE %s END)[1]"
        .formatted(numbers, search(beginnings, 0, beginnings.size()));
  }

  /** A binary search, since a product may have hundreds of releases. */
  private static String search(List<List<Long>> beginnings, int from, int to) {
    if (to - from == 1) {
      return String.valueOf(to);
    }
    var middle = (from + to) / 2;
    return "CASE WHEN list_resize(own, %s, 0) < %s THEN %s ELSE %s END"
        .formatted(
            Era.LENGTH,
            beginnings.get(middle),
            search(beginnings, from, middle),
            search(beginnings, middle, to));
  }

  /** A condition on such a number. */
  public static String among(Product product, String number, Predicate<Era> isWanted) {
    var eras = product.history().eras();
    var wanted =
        IntStream.range(0, eras.size())
            .filter(at -> isWanted.test(eras.get(at)))
            .mapToObj(String::valueOf)
            .toList();
    if (wanted.isEmpty() || wanted.size() == eras.size()) {
      return String.valueOf(!wanted.isEmpty());
    }
    return "(%s IN (%s))".formatted(number, String.join(", ", wanted));
  }
}
