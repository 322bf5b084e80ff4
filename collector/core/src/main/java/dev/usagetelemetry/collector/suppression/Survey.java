package dev.usagetelemetry.collector.suppression;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Counts how many nodes, installations or services answer a question with yes, no or unknown, and
 * records whether all messages could be read.
 *
 * <p>This class alone decides whether an output may say "nobody" (contributing/decisions/0042). The
 * number of yeses is zero only if the survey has members, all have answered, and no message is
 * missing. Otherwise the share is published as unknown instead of zero. Instances are immutable.
 */
public final class Survey {

  /**
   * The members that give one answer.
   *
   * @param limit if their count is hidden, a number that the count stays below
   */
  record Group(Proportion share, Figure limit) {}

  private final Group yes;
  private final Group unknown;
  private final Group no;
  private final Completeness completeness;

  Survey(Group yes, Group unknown, Group no, Completeness completeness) {
    this.yes = yes;
    this.unknown = unknown;
    this.no = no;
    this.completeness = completeness;
  }

  /** Returns a survey whose members all give the same answer, as an input for {@link #sum}. */
  public static Survey unanimous(Ternary answer, Figure members) {
    var count = members.number().longValue();
    return new Survey(
        exact(answer == Ternary.YES ? count : 0, count),
        exact(answer == Ternary.UNKNOWN ? count : 0, count),
        exact(answer == Ternary.NO ? count : 0, count),
        Completeness.COMPLETE);
  }

  /**
   * Adds up surveys that have no member in common. The sum uses only numbers that are published
   * anyway: a hidden group counts as unknown, with the upper limit of its size.
   *
   * @param completeness whether the list covers all members. The sum is also incomplete if any part
   *     is
   */
  public static Survey sum(List<Survey> parts, Completeness completeness) {
    var yeses = shown(parts, part -> part.yes);
    var noes = shown(parts, part -> part.no);
    var hiddenYeses = hidden(parts, part -> part.yes);
    var unknowns =
        shown(parts, part -> part.unknown)
            + hidden(parts, part -> part.unknown)
            + hidden(parts, part -> part.no)
            + hiddenYeses;
    var total = yeses + unknowns + noes;
    var limit = new Figure(hiddenYeses);
    return new Survey(
        yeses == 0 && hiddenYeses > 0
            ? new Group(new Proportion(null, null, null, limit, new Figure(total)), limit)
            : exact(yeses, total),
        exact(unknowns, total),
        exact(noes, total),
        completeness.unless(parts.stream().anyMatch(part -> !part.isComplete())));
  }

  private static long shown(List<Survey> parts, Function<Survey, Group> answer) {
    return total(
        parts.stream().map(answer).flatMap(group -> Stream.ofNullable(group.share.count())));
  }

  private static long hidden(List<Survey> parts, Function<Survey, Group> answer) {
    return total(
        parts.stream().map(answer).filter(group -> group.share.count() == null).map(Group::limit));
  }

  private static long total(Stream<Figure> counts) {
    return counts.mapToLong(count -> count.number().longValue()).sum();
  }

  static Group exact(long count, long total) {
    var members = new Figure(count);
    var all = new Figure(total);
    return new Group(new Proportion(members, members.percentOf(all), null, null, all), members);
  }

  /**
   * Returns the share of the members that answer yes. A zero is returned only if there are members,
   * all have answered, and no message is missing. Any other zero becomes unknown.
   */
  public Proportion yes() {
    return subsetOfYes(yes.share);
  }

  /**
   * Turns a zero into unknown for a subset of the yeses, such as one severity, by the same rule as
   * {@link #yes}.
   */
  Proportion subsetOfYes(Proportion subset) {
    return subset.isNobody() && !isConclusive() ? subset.asUnknown() : subset;
  }

  /**
   * Returns the share of the members without an answer. If messages are missing, a share of zero
   * becomes unknown.
   */
  public Proportion unknown() {
    return unknown.share.isNobody() && !isComplete() ? unknown.share.asUnknown() : unknown.share;
  }

  /**
   * Returns the share of the members that are known to answer no. This is a lower bound, and does
   * not prove that nobody answers yes.
   */
  public Proportion no() {
    return no.share;
  }

  /**
   * Returns whether certainly none of the surveyed nodes, installations or services has the
   * property: there is at least one, each answers no, and no message is missing.
   */
  public boolean isAllClear() {
    return yes().isNobody();
  }

  public boolean isEmpty() {
    return yes.share.total().isZero();
  }

  /** Returns the survey of the opposite question, with yes and no swapped. */
  public Survey negated() {
    return new Survey(no, unknown, yes, completeness);
  }

  private boolean isConclusive() {
    return isComplete() && !isEmpty() && unknown.share.isNobody();
  }

  private boolean isComplete() {
    return completeness == Completeness.COMPLETE;
  }
}
