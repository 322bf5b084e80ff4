package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.identity.TestRuns;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Relation;
import java.sql.SQLException;

/** The messages of the last days, without those of tests. */
public record RecentMessages(Relation messages) {

  /** It has all messages if nothing tells tests apart, or if the vendor wants them. */
  public static RecentMessages of(Relation all, DaySpan span, PublicationPolicy policy)
      throws SQLException {
    var recent = new RecentMessages(all).during(span);
    if (policy.withTests() || span.days() == 1) {
      return new RecentMessages(recent);
    }
    var seenAgain = recent.derive(TestRuns.seenAgain(recent)).materialized();
    var inUse = recent.where("NOT %s OR node IN (FROM %s)".formatted(TestRuns.IS_YOUNG, seenAgain));
    var isEverybodyATest =
        seenAgain.isEmpty() && recent.where("NOT " + TestRuns.IS_YOUNG).isEmpty();
    return new RecentMessages(isEverybodyATest ? recent : inUse);
  }

  public Relation during(DaySpan span) {
    return messages.where(
        "day BETWEEN DATE %s AND DATE %s"
            .formatted(DuckDb.quoteLiteral(span.from()), DuckDb.quoteLiteral(span.to())));
  }
}
