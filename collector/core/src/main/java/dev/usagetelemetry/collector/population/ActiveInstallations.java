package dev.usagetelemetry.collector.population;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.identity.Links;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The installations that have reported in the last 7 days, each with the nodes of its latest day
 * (contributing/decisions/0041). Where no id links the days, {@link Cohorts} says how many count.
 *
 * <p>A row is the latest message of a node, with these columns of {@link Messages}: {@code
 * _linked}, {@code _installation}, {@code _weight}, {@code _max_weight}, {@code _slot}, {@code
 * _short_lived} and {@code _is_coarse}. {@code _share} and {@code _max_share} divide the weights
 * among these nodes.
 */
public final class ActiveInstallations {

  /** What the figures count. */
  public enum Among {
    INSTALLATIONS,
    /** Too many messages do not tell which nodes belong together. */
    NODES;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Some active installations.
   *
   * @param atLeast their number; a part of a cluster that nothing links is a fraction
   */
  public record Size(long nodes, double atLeast, double atMost) {}

  private record Sizes(Size all, Size shortLived, long unplaced) {}

  /** Each unplaced node may put a count of installations off by one, so only a few may be. */
  private static final double MOST_UNPLACED = 0.05;

  private static final List<String> KIND =
      List.of("version", "components", "environment.javaVersion", "configuration.insecure");

  private static final String CANDIDATES =
      """
      SELECT day, %s AS _node, _linked, _installation, _weight, _max_weight, _slot, _short_lived, _is_coarse,
        NOT _linked AND uptime // 86400 = 1 AS in_second_day, %s AS kind
      FROM %s WHERE NOT _linked OR day = _current_day
      """;

  /** The first four columns are a cohort. */
  private static final String UNITS =
      """
      SELECT _linked, _short_lived,
        max(day) - if(_linked AND NOT _short_lived, ((max(day) - DATE '1970-01-01') %% %s)::INTEGER, 0) AS stretch,
        %s AS kind, _installation, count(*) AS nodes, bool_or(in_second_day) AS in_second_day,
        max(day) < DATE '%s' AS was_absent
      FROM %s GROUP BY _installation, _linked, _short_lived
      """;

  private static final String MEMBERS =
      """
      SELECT DISTINCT day AS _day, _node, _linked, _installation, _weight, _max_weight, _slot, _is_coarse,
        _weight / nodes AS _share, _max_weight / nodes AS _max_share,
        place > lasting AS _short_lived, place <= counted AS _counted
      FROM %1$s JOIN (
        SELECT _installation, nodes, lasting, counted,
          row_number() OVER (PARTITION BY linked, young, epoch_day, kind ORDER BY _installation) AS place
        FROM (SELECT *, _linked::BIGINT AS linked, _short_lived::BIGINT AS young,
            stretch - DATE '1970-01-01' AS epoch_day FROM %2$s)
          JOIN %3$s USING (linked, young, epoch_day, kind)
        QUALIFY place <= listed) USING (_installation)
      """;

  private final DaySpan week;
  private final Relation members;
  private final Relation listed;
  private final Sizes sizes;

  public ActiveInstallations(Messages messages) throws SQLException {
    this.week = messages.lately(Messages.ACTIVE_DAYS);
    this.members = members(messages, messages.during(week));
    this.listed = withMessages(messages);
    var size = "count(*) FILTER (%1$s), sum(_share) FILTER (%1$s), sum(_max_share) FILTER (%1$s), ";
    this.sizes =
        Records.one(
            Sizes.class,
            nodes(),
            size.formatted("true")
                + size.formatted("_short_lived")
                + "count(*) FILTER (_weight <> 1)");
  }

  private static Relation members(Messages messages, Relation week) throws SQLException {
    var product = messages.product();
    var last = messages.span().to();
    var kind =
        Stream.concat(
                KIND.stream(), product.libraries().stream().map(each -> each.field().column()))
            .filter(week.columns()::contains)
            .map(DuckDb::quoteIdentifier)
            .collect(joining(", "));
    var candidates =
        week.derive(CANDIDATES.formatted(Messages.NODE, Links.key(kind), week)).materialized();
    var units =
        week.derive(
                UNITS.formatted(
                    DaySpan.DAYS_OF_IDS,
                    Links.key("min(kind), max(kind), floor(log2(count(*))), max(_weight)"),
                    DaySpan.ofIds(last).from().minusDays(1),
                    candidates))
            .materialized();
    var sizes =
        Records.of(
            Cohorts.Size.class,
            units,
            "_linked, _short_lived, stretch, kind, count(*), count(*) FILTER (in_second_day), count(*) FILTER (was_absent)",
            "GROUP BY ALL");
    var quotas =
        Relation.ofNumbers(
            week.connection(),
            List.of("linked", "young", "epoch_day", "kind", "lasting", "counted", "listed"),
            Cohorts.quotas(sizes, last, messages.returners(DaySpan.day(last)).onlyAfterChange())
                .stream()
                .filter(quota -> quota.listed() > 0)
                .map(ActiveInstallations::row));
    var members = week.derive(MEMBERS.formatted(candidates, units, quotas)).materialized();
    candidates.drop();
    units.drop();
    return members;
  }

  private static long[] row(Cohorts.Quota quota) {
    var cohort = quota.cohort();
    return new long[] {
      cohort.isLinked() ? 1 : 0,
      cohort.isYoung() ? 1 : 0,
      cohort.stretch().toEpochDay(),
      cohort.kind(),
      quota.lasting(),
      quota.counted(),
      quota.listed()
    };
  }

  /** Few rows are from before the last day, so a copy of these spares each query six files. */
  private Relation withMessages(Messages messages) throws SQLException {
    var last = messages.span().to();
    var join = "FROM %s JOIN " + members + " ON day = _day AND _node = " + Messages.NODE;
    var latest =
        members.derive(
            join.formatted(
                messages.stored(week.contains(last) ? new DaySpan(last, week.to()) : week)));
    if (members.where("_day < DATE '%s'".formatted(last)).isEmpty()) {
      return latest;
    }
    var earlier =
        members.derive(
            join.formatted(messages.stored(new DaySpan(week.from(), last.minusDays(1)))));
    return members.derive(
        "FROM %s UNION ALL BY NAME FROM %s".formatted(latest, earlier.materialized()));
  }

  /** The stored days in which they have reported. */
  public DaySpan week() {
    return week;
  }

  /** Their nodes. */
  public Relation nodes() {
    return listed.where("_counted");
  }

  /** The {@code _day} and the {@code _node} number of the message of each of their nodes. */
  public Relation keys() {
    return members.derive("SELECT _day, _node FROM %s WHERE _counted".formatted(members));
  }

  /**
   * Returns the nodes of the week's other short-lived installations, which are in no total. They
   * have the same columns as {@link #nodes}.
   */
  public Relation uncounted() {
    return listed.where("NOT _counted");
  }

  /** Returns SQL for whether the row's {@code _installation} is active. */
  String isCounted() {
    return "_installation IN (SELECT _installation FROM %s WHERE _counted AND _linked)"
        .formatted(members);
  }

  /** All of them. */
  public Size all() {
    return sizes.all();
  }

  /** Those of them that may be tests. */
  public Size shortLived() {
    return sizes.shortLived();
  }

  /** Whether "any node of an installation" can be told for nearly all of them. */
  public Among among() {
    return all().atMost() > 0 && sizes.unplaced() <= MOST_UNPLACED * all().atMost()
        ? Among.INSTALLATIONS
        : Among.NODES;
  }
}
