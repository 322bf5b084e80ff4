package dev.usagetelemetry.collector.figures.use;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.DaysInMemory;
import dev.usagetelemetry.collector.figures.use.FeatureUsers.Among;
import dev.usagetelemetry.collector.figures.use.FeatureUsers.Whom;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.identity.Rounding;
import dev.usagetelemetry.collector.identity.Share;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Relation;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureUsersTest {

  private static final LocalDate NEW_IDS = DaySpan.ofIds(LocalDate.of(2026, 6, 1)).from();
  private static final DaySpan WEEK = DaySpan.until(NEW_IDS, 7);
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path spill;

  @Test
  void each_message_without_an_id_counts_by_its_own_use_uptime_and_counted_time()
      throws SQLException {
    var users =
        count(
            Among.NODES,
            messages(10, NEW_IDS, DAY, DAY, true),
            messages(30, NEW_IDS, DAY, DAY, false),
            messages(20, NEW_IDS, DAY, HOUR, false),
            messages(5, NEW_IDS, DAY, DAY, null),
            messages(3, NEW_IDS, HOUR, HOUR, true),
            messages(7, NEW_IDS, HOUR, HOUR, false));

    assertThat(users.of(0, WEEK, Whom.EVERYBODY)).isEqualTo(new Users(13, 70, 75, 70, 13));
    assertThat(users.of(0, WEEK, Whom.SHORT_LIVED)).isEqualTo(new Users(3, 10, 10, 10, 3));
    assertThat(users.of(0, WEEK, Whom.LASTING))
        .as("a quarter of those who counted for a day are users, so a quarter of all 60")
        .isEqualTo(new Users(10, 60, 65, 60, 15));
  }

  @Test
  void the_users_before_a_change_of_ids_count_if_they_are_more() throws SQLException {
    var users =
        count(
            Among.INSTALLATIONS,
            messages(9, NEW_IDS.minusDays(1), DAY, DAY, true),
            messages(4, NEW_IDS, DAY, DAY, true));

    assertThat(users.of(0, WEEK, Whom.EVERYBODY).count()).isEqualTo(9);
    assertThat(users.isLowerBound(0, WEEK)).isTrue();
  }

  private static String messages(
      int nodes, LocalDate day, Duration uptime, Duration counted, @Nullable Boolean isUsed) {
    return """
        SELECT uuid() AS node, DATE '%s' AS day, %s AS uptime, %s AS "countedFor", %s AS feature
        FROM range(%s)
        """
        .formatted(day, uptime.toSeconds(), counted.toSeconds(), isUsed, nodes);
  }

  private FeatureUsers count(Among among, String... messages) throws SQLException {
    var eachAlone =
        new NodeIdentity("true", "node", "1", new Share("1", "1"), new Rounding("false"));
    try (var connection = DuckDb.inMemory(spill)) {
      var all = Relation.of(connection, String.join("UNION ALL ", messages)).materialized();
      return new FeatureUsers(
          DaysInMemory.of(all, WEEK), eachAlone, among, List.of("feature"), List.of(WEEK));
    }
  }
}
