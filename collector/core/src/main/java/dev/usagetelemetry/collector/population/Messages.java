package dev.usagetelemetry.collector.population;

import dev.usagetelemetry.collector.identity.Links;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.store.ServiceColumns;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a product, each with its installation. Beside the stored columns, a row has
 * these:
 *
 * <ul>
 *   <li>{@code _linked}: whether lasting ids tell its installation. If not, the message stands for
 *       itself, and nothing connects it with another day.
 *   <li>{@code _installation}: a number for the installation while its ids stay the same, or for
 *       the message if it is not linked.
 *   <li>{@code _weight}, {@code _max_weight}: how many installations that number stands for, at
 *       least and at most. That is 1 for a linked cluster, and 1/3 for an unlinked node of three.
 *   <li>{@code _share}: the node's part of that weight. Its sum over any nodes of a day is a lower
 *       bound of their installations.
 *   <li>{@code _slot}: one of {@link #SLOTS} small numbers for a linked cluster, or NULL. The
 *       number of different slots, plus the shares of the nodes without one, is a lower bound too,
 *       and exact in a fleet of up to that many clusters. Unlike an exact distinct count, it costs
 *       little more than a sum.
 *   <li>{@code _short_lived}: whether the installation had been up for less than a day, and was
 *       seen on no other day. Soon after a change of ids, {@link Returners} are exempt.
 *   <li>{@code _is_coarse}: whether its numbers may be rounded down.
 *   <li>{@code _stated_size}: the nodes of its installation, if the message knows.
 *   <li>{@code _first_day}, {@code _last_day}: of a linked node with these ids, and {@code _began}:
 *       whether it had been up for less than a day on the first.
 *   <li>{@code _current_day}: the last day of a linked node that is still part of its installation.
 * </ul>
 */
public final class Messages {

  /** For how many days after its last report an installation is active. */
  public static final int ACTIVE_DAYS = 7;

  /** How far back any figure reads the messages themselves. */
  public static final int RECENT = 90;

  /** How many values {@code _slot} has, from 0. */
  public static final int SLOTS = 1024;

  /** A number for a node, as SQL. Copies that share an id are two nodes if their labels differ. */
  public static final String NODE = Links.key("node, " + ServiceColumns.SERVICE);

  /** Whether a message is from the first day of its process. */
  static final String IS_YOUNG = "coalesce(uptime < 86400, false)";

  private static final String VIEW =
      """
      SELECT m.*, _key IS NOT NULL AS _linked, coalesce(_key, %1$s) AS _installation,
        coalesce(_own_weight, %2$s) AS _weight, coalesce(_own_weight, %3$s) AS _max_weight,
        coalesce(_own_share, %2$s) AS _share, _slot,
        coalesce(_was_brief, %4$s) AS _short_lived, %5$s AS _is_coarse,
        %6$s AS _stated_size, _first_day, _last_day, _began, _current_day
      FROM %7$s m LEFT JOIN %8$s ON CASE WHEN %10$s THEN %9$s END = _member
      """;

  private final Product product;
  private final Days source;
  private final DaySpan span;
  private final DaySpan shown;
  private final LocalDate end;
  private final LocalDate yesterday;
  private final NodeIdentity identity;
  private final Map<DaySpan, Roster> rosters = new HashMap<>();
  private @Nullable Returners returners;

  /**
   * Reads only a sample yet.
   *
   * @param span the stored days that are over, or today if there is no other
   * @param shown these days, and today if the figures may show it
   */
  public Messages(Product product, Days source, DaySpan span, DaySpan shown, LocalDate today)
      throws SQLException {
    this.product = product;
    this.source = source;
    this.span = span;
    this.shown = shown;
    // A product that has been silent for longer is shown as it was in its last week.
    var isSilent = shown.to().isBefore(today.minusDays(ACTIVE_DAYS));
    this.end = isSilent || !span.to().isBefore(today) ? span.to() : today.minusDays(1);
    this.yesterday = today.minusDays(1);
    this.identity = NodeIdentity.of(product, source.during(lately(ACTIVE_DAYS)));
  }

  Product product() {
    return product;
  }

  /** The stored days that are over, or today if there is no other. */
  public DaySpan span() {
    return span;
  }

  /** The {@link #span}, and today if the figures may show it. */
  public DaySpan shown() {
    return shown;
  }

  /** The day from which "the last 7 days" count back: yesterday, if anybody is active. */
  public LocalDate end() {
    return end;
  }

  /** The day on which support is judged. Support ends whether or not anybody reports. */
  public LocalDate present() {
    return end.isAfter(yesterday) ? end : yesterday;
  }

  /**
   * Returns the latest day of a span whose messages cannot be read. A span that begins or ends with
   * the readable days may have been cut short by such a gap, so it counts as reaching further.
   */
  public Optional<LocalDate> lastGap(DaySpan days) {
    var from = days.from().isAfter(span.from()) ? days.from() : days.to().minusDays(RECENT);
    var to = days.to().isBefore(span.to()) ? days.to() : LocalDate.MAX;
    return source.gaps().stream().filter(new DaySpan(from, to)::contains).max(LocalDate::compareTo);
  }

  /** So many days up to the {@link #end}, as far as they are stored, and today if it is shown. */
  public DaySpan lately(int days) {
    return new DaySpan(end.minusDays(days - 1L), shown.to()).and(shown).orElseThrow();
  }

  /** The unfinished day, if it is shown after one that is over. */
  public Optional<LocalDate> today() {
    return Optional.of(shown.to()).filter(span.to()::isBefore);
  }

  /** Whether each node of a cluster stands for an equal part of it, and not only its leader. */
  public boolean arePeers() {
    return identity.hasPeers();
  }

  /**
   * Counts the lasting nodes that reported in the week before the last day, but not since. Returns
   * an empty value if ids cannot tell, as on the day on which they change.
   */
  public OptionalLong silentNodes() throws SQLException {
    var last = span.to();
    var idsFrom = DaySpan.ofIds(shown.to()).from();
    if (!product.hasNodes() || !product.idsOutliveProcess() || !last.isAfter(idsFrom)) {
      return OptionalLong.empty();
    }
    var earlier =
        stored(lately(ACTIVE_DAYS + 1))
            .where(
                "day < DATE '%1$s' AND day >= greatest(DATE '%1$s' - %2$s, DATE '%3$s') AND uptime >= 86400"
                    .formatted(last, ACTIVE_DAYS, idsFrom));
    var sql =
        "SELECT node FROM %s EXCEPT SELECT node FROM %s"
            .formatted(earlier, stored(new DaySpan(last, shown.to())));
    return OptionalLong.of(earlier.derive(sql).count());
  }

  /**
   * Returns the stored messages of the active days, but of a node with a lasting id only the
   * latest. Copies that share an id are separate nodes if their labels differ.
   */
  public Relation latestOfEachNode() throws SQLException {
    var week = stored(lately(ACTIVE_DAYS));
    return week.derive(
        "FROM %s QUALIFY NOT (%s) OR day = max(day) OVER (PARTITION BY node, %s)"
            .formatted(week, NodeIdentity.HAS_ID, ServiceColumns.SERVICE));
  }

  /** Messages without the columns of this view, which are cheaper to read. */
  public Relation stored(DaySpan days) throws SQLException {
    return source.during(days);
  }

  /** The view of some days. */
  public Relation during(DaySpan days) throws SQLException {
    var parts = new ArrayList<String>();
    for (var part : days.byIds()) {
      var roster = roster(part.from());
      // A peer is linked in all its messages or in none, but another node may change its role.
      var unlinked = roster.hasUnlinkedIds() ? identity : identity.withoutGossip();
      parts.add(
          VIEW.formatted(
              Links.key("node, day"),
              unlinked.share().least(),
              unlinked.share().most(),
              IS_YOUNG,
              identity.isCoarse(),
              identity.size(),
              source.during(part),
              roster.nodes(),
              NODE,
              identity.hasPeers() ? "true" : identity.isLinked()));
    }
    return source.during(days.last(1)).derive(String.join(" UNION ALL BY NAME ", parts));
  }

  private Roster roster(LocalDate day) throws SQLException {
    var period = DaySpan.ofIds(day).and(shown).orElseThrow();
    var roster = rosters.get(period);
    if (roster == null) {
      roster = Roster.of(source.during(period), period, span.to(), identity, returners(period));
      rosters.put(period, roster);
    }
    return roster;
  }

  /**
   * Only the latest change of ids is bridged. Earlier periods are long enough to tell who lasts.
   */
  Returners returners(DaySpan days) throws SQLException {
    if (!identity.hasLastingIds() || !DaySpan.ofIds(span.to()).contains(days.from())) {
      return Returners.NONE;
    }
    if (returners == null) {
      returners = Returners.of(this);
    }
    return returners;
  }

  /** The rows of some queries that read this view as {@code messages}, and group it by day. */
  public <T extends Days.Daily> List<T> daily(Class<T> type, DaySpan days, List<String> queries)
      throws SQLException {
    return source.daily(
        type, days, definition() + queries, part -> read(type, "messages", during(part), queries));
  }

  /**
   * The rows of a query that reads only the unlinked messages, with their weights, and groups them
   * by day.
   */
  public <T extends Days.Daily> List<T> dailyUnlinked(Class<T> type, DaySpan days, String query)
      throws SQLException {
    return source.daily(
        type,
        days,
        definition() + query,
        part -> {
          var rule =
              roster(part.from()).hasUnlinkedIds() || part.byIds().size() > 1
                  ? identity
                  : identity.withoutGossip();
          var rows =
              stored(part)
                  .derive(
                      "SELECT *, %s AS _weight, %s AS _max_weight FROM %s WHERE NOT %s"
                          .formatted(
                              rule.share().least(),
                              rule.share().most(),
                              stored(part),
                              identity.isLinked()));
          return read(type, "messages", rows, List.of(query));
        });
  }

  /** The rows of a query that reads the {@link #stored} messages, and groups them by day. */
  public <T extends Days.Daily> List<T> dailyStored(Class<T> type, DaySpan days, String query)
      throws SQLException {
    return source.daily(
        type, days, query, part -> read(type, "messages", stored(part), List.of(query)));
  }

  /**
   * The rows of a query that reads the table {@code installations} of a {@link Roster}.
   *
   * @param days of one period of ids, from its first stored day
   */
  public <T> List<T> ofInstallations(Class<T> type, DaySpan days, String query)
      throws SQLException {
    return source.summary(
        type,
        days,
        definition() + query + returners(days),
        part -> read(type, "installations", roster(part.from()).installations(), List.of(query)));
  }

  /** Cached rows hold only while the view has this definition. */
  private String definition() {
    return String.join(
        " ",
        VIEW,
        Roster.DEFINITION,
        identity.isLinked(),
        identity.standsForCluster(),
        identity.share().least());
  }

  private static <T> List<T> read(Class<T> type, String name, Relation table, List<String> queries)
      throws SQLException {
    var rows = new ArrayList<T>();
    for (var query : queries) {
      rows.addAll(
          Records.of(
              type,
              table.derive(
                  "WITH %s AS NOT MATERIALIZED (FROM %s) FROM (%s)"
                      .formatted(name, table, query))));
    }
    return rows;
  }
}
