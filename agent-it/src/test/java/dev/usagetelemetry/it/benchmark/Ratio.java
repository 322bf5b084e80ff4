package dev.usagetelemetry.it.benchmark;

import java.util.List;
import java.util.Locale;

/** The geometric mean of the ratios of some pairs, and its 95 % interval. */
record Ratio(int pairs, double mean, double low, double high) {

  /** Half the width of an interval that is narrow enough; for a mean above 1, as its share. */
  private static final double PRECISION = 0.03;

  /** Fewer may agree by chance, and a run that stops then would claim too much. */
  private static final int FEWEST_PAIRS = 15;

  static Ratio of(List<Double> ratios) {
    var pairs = ratios.size();
    var mean = ratios.stream().mapToDouble(Math::log).average().orElse(Double.NaN);
    var squares = ratios.stream().mapToDouble(each -> Math.pow(Math.log(each) - mean, 2)).sum();
    var margin = student(pairs - 1) * Math.sqrt(squares / (pairs - 1) / pairs);
    return new Ratio(pairs, Math.exp(mean), Math.exp(mean - margin), Math.exp(mean + margin));
  }

  /** The 97.5 % quantile of Student's distribution, by Fisher's series. */
  private static double student(double degrees) {
    return 1.95996 + 2.37227 / degrees + 2.8225 / (degrees * degrees);
  }

  boolean isResolved() {
    return pairs >= FEWEST_PAIRS && (high - low) / 2 <= PRECISION * Math.max(mean, 1);
  }

  @Override
  public String toString() {
    if (pairs < 2) {
      return "too few pairs";
    }
    var digits = mean < 3 ? "%.2f" : "%.1f";
    var format = "×N (N to N), %d pairs".replace("N", digits);
    return String.format(Locale.ROOT, format, mean, low, high, pairs);
  }
}
