package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.population.Users;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import java.sql.SQLException;
import java.util.Collection;

/**
 * The size of a group, and the installations behind it. The size is what a figure shows, and the
 * installations decide whether it may.
 *
 * @param count its nodes, or its installations if the figure counts those
 * @param installations a lower bound of those that have a node in the group
 * @param shares another lower bound, which can be added, since no part of an installation is in two
 *     groups
 */
public record Headcount(long count, double installations, double shares) {

  public static final Headcount NONE = new Headcount(0, 0, 0);

  /** The aggregates of some nodes, which {@link #MERGED} joins without reading the nodes again. */
  public static final String PARTIAL =
      ("count(*) AS nodes, bitstring_agg(_slot, 0, %s) AS slots,"
              + " sum(if(_slot IS NULL, _share, 0)) AS unslotted, sum(_share) AS shares")
          .formatted(Messages.SLOTS - 1);

  /** The aggregates of its three components, over rows with the columns of {@link #PARTIAL}. */
  public static final String MERGED =
      "sum(nodes), coalesce(bit_count(bit_or(slots)), 0) + sum(unslotted), sum(shares)";

  /** Parts of installations do not add up exactly. */
  private static final double EPSILON = 1e-6;

  /** So many installations, or nodes that are each alone. */
  public static Headcount of(long installations) {
    return new Headcount(installations, (double) installations, (double) installations);
  }

  /** Returns the size of some of the users of a feature. */
  public static Headcount of(Users.Part part) {
    return new Headcount(part.count(), part.installations(), part.installations());
  }

  /**
   * The aggregates of its three components, over rows with the columns {@code _slot} and {@code
   * _share} of {@link Messages}.
   *
   * @param nodes how many nodes of the group a row stands for, as SQL
   */
  public static String sql(String nodes) {
    return "sum(%1$s), %2$s, sum((%1$s) * _share)".formatted(nodes, slots(nodes));
  }

  /** The aggregate of {@link #atLeast} alone. */
  public static String atLeastSql(String nodes) {
    return "floor(greatest(%s, sum((%s) * _share)) + %s)::BIGINT"
        .formatted(slots(nodes), nodes, EPSILON);
  }

  private static String slots(String nodes) {
    return ("coalesce(bit_count(bitstring_agg(CASE WHEN (%1$s) > 0 THEN _slot END, 0, %2$s)), 0)"
            + " + coalesce(sum(CASE WHEN _slot IS NULL THEN (%1$s) * _share END), 0)")
        .formatted(nodes, Messages.SLOTS - 1);
  }

  /** The nodes of a relation with these columns. */
  public static Headcount of(Relation nodes) throws SQLException {
    return Records.one(Headcount.class, nodes, sql("1"));
  }

  /** The union of groups that have no node in common, but perhaps an installation. */
  public static Headcount sum(Collection<Headcount> groups) {
    return groups.stream().reduce(NONE, Headcount::plus);
  }

  public Headcount plus(Headcount other) {
    return new Headcount(
        count + other.count, Math.max(installations, other.installations), shares + other.shares);
  }

  /** What is left without some of its nodes. */
  public Headcount minus(Headcount part) {
    return new Headcount(count - part.count, 0, Math.max(0, shares - part.shares));
  }

  /** How many installations have a node in the group, at least. */
  public long atLeast() {
    return (long) (Math.max(installations, shares) + EPSILON);
  }

  /** Whether somebody is in the group, but too few to show it. */
  boolean isSmall(int minGroup) {
    return minGroup > 1 && count > 0 && atLeast() < minGroup;
  }

  boolean isEnough(int minGroup) {
    return count > 0 && !isSmall(minGroup);
  }
}
