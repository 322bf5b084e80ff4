package dev.usagetelemetry.collector.population;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.KnownComponents;
import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Relation;
import dev.usagetelemetry.collector.figures.DaysInMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureUsersTest {

  private static final LocalDate NEW_IDS = DaySpan.ofIds(LocalDate.of(2026, 6, 1)).from();
  private static final DaySpan WEEK = DaySpan.until(NEW_IDS, 7);
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final String NO_ID = "'00000000-0000-3' || right(uuid()::VARCHAR, 21)";
  private static final String ID = "printf('%08x-0000-8000-8000-000000000000', i)";

  @TempDir Path spill;

  @Test
  void each_message_without_an_id_counts_by_its_own_use() throws Exception {
    var users =
        count(
            List.of("feature"),
            messages(10, NO_ID, NEW_IDS, DAY, true),
            messages(50, NO_ID, NEW_IDS, DAY, false),
            messages(5, NO_ID, NEW_IDS, DAY, null),
            messages(3, NO_ID, NEW_IDS, HOUR, true),
            messages(7, NO_ID, NEW_IDS, HOUR, false));

    assertThat(sizes(users.of(0, WEEK))).containsExactly(13.0, 70.0, 75.0);
    assertThat(users.shortLived(0, WEEK).count()).isEqualTo(3);
    assertThat(users.isLowerBound(0, WEEK)).isFalse();
  }

  @Test
  void an_installation_is_a_user_if_any_of_its_days_has_a_use() throws Exception {
    var users =
        count(
            List.of("feature"),
            messages(2, ID, NEW_IDS.minusDays(3), DAY, true),
            messages(6, ID, NEW_IDS.minusDays(2), DAY, false),
            messages(9, ID, NEW_IDS.minusDays(1), DAY, null));

    assertThat(sizes(users.of(0, WEEK))).containsExactly(2.0, 6.0, 9.0);
    assertThat(users.isLowerBound(0, WEEK)).isFalse();
  }

  @Test
  void the_users_before_a_change_of_ids_count_if_they_are_more() throws Exception {
    var users =
        count(
            List.of("feature"),
            messages(9, ID, NEW_IDS.minusDays(1), DAY, true),
            messages(4, ID, NEW_IDS, DAY, true));

    assertThat(users.of(0, WEEK).using().count()).isEqualTo(9);
    assertThat(users.isLowerBound(0, WEEK)).isTrue();
  }

  @Test
  void more_features_than_one_query_reads_keep_their_places() throws Exception {
    var features = IntStream.range(0, 120).mapToObj(at -> "i < " + at % 7).toList();
    var users = count(features, messages(9, NO_ID, NEW_IDS, DAY, true));

    for (var at = 0; at < features.size(); at++) {
      assertThat(sizes(users.of(at, WEEK))).containsExactly((double) (at % 7), 9.0, 9.0);
    }
  }

  /** The users, those who report the feature, and all. */
  private static List<Double> sizes(Users users) {
    return List.of(users.users().size(), users.reporting().size(), users.all().size());
  }

  private static String messages(
      int nodes, String id, LocalDate day, Duration uptime, @Nullable Boolean isUsed) {
    return """
    SELECT i, (%s)::UUID AS node, DATE '%s' AS day, %s AS uptime, %s::BOOLEAN AS feature FROM range(%s) t(i)
    """
        .formatted(id, day, uptime.toSeconds(), isUsed, nodes);
  }

  private FeatureUsers count(List<String> features, String... days) throws Exception {
    var product = KnownComponents.with(List.of(JobMq.SCHEMA)).named("job-mq");
    try (var connection = DuckDb.inMemory(spill)) {
      var messages =
          DaysInMemory.of(product, Relation.of(connection, String.join("UNION ALL ", days)), WEEK);
      return new FeatureUsers(messages, new ActiveInstallations(messages), features, List.of(WEEK));
    }
  }
}
