package dev.usagetelemetry.collector.advisory;

import java.util.Comparator;
import us.springett.cvss.Cvss;
import us.springett.cvss.CvssV2;

/**
 * The severity and the base score of a CVSS vector.
 *
 * @param base from 0 to 10; 0 if the vector cannot be parsed
 */
record Score(Severity severity, double base) {

  static final Score UNKNOWN = new Score(Severity.UNKNOWN, 0);

  private static final Comparator<Score> WORST_FIRST =
      Comparator.comparing(Score::severity).thenComparingDouble(score -> -score.base);

  /**
   * Computes the score of a CVSS vector, or returns {@link #UNKNOWN} if it is invalid. CVSS version
   * 2 has no rating above high.
   */
  static Score ofVector(String vector) {
    try {
      var cvss = Cvss.fromVector(vector.strip());
      var base = cvss.calculateScore().getBaseScore();
      if (base >= 7) {
        return new Score(
            base >= 9 && !(cvss instanceof CvssV2) ? Severity.CRITICAL : Severity.HIGH, base);
      }
      return new Score(base >= 4 ? Severity.MEDIUM : Severity.LOW, base);
    } catch (RuntimeException noVector) {
      return UNKNOWN;
    }
  }

  Score orWorse(Score other) {
    return WORST_FIRST.compare(this, other) <= 0 ? this : other;
  }
}
