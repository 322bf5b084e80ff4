package dev.usagetelemetry.collector.figures.inventory;

import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.exposure.Risk;
import dev.usagetelemetry.collector.figures.inventory.Census.Alike;
import dev.usagetelemetry.collector.figures.inventory.Inventory.Answer;
import dev.usagetelemetry.collector.figures.inventory.Inventory.Question;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.suppression.Figure;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the nodes for which a question has the answer yes, no, or none. */
public final class Answers {

  /** Some nodes with the same answer, which is null if it is unknown. */
  private record Reply(@Nullable Boolean answer, Figure nodes) {}

  private final PublicationPolicy policy;

  public Answers(PublicationPolicy policy) {
    this.policy = policy;
  }

  /** For some products together. */
  Answer to(Question question, List<Census> all, LocalDate day) {
    var hidden =
        all.stream()
            .flatMap(census -> Stream.ofNullable(census.withComponents().get(question)))
            .filter(risk -> risk.nodes().get(Risk.YES).count() == null)
            .map(risk -> risk.nodes().limit(Risk.YES))
            .toList();
    return count(question, all.stream().flatMap(census -> replies(question, census, day)), hidden);
  }

  /** For a part of one product. */
  Answer insecure(List<Alike> some) {
    return count(Question.INSECURE, some.stream().map(Answers::security), List.of());
  }

  private static Reply security(Alike alike) {
    return new Reply(alike.insecure(), alike.nodes());
  }

  private Stream<Reply> replies(Question question, Census census, LocalDate day) {
    var id = census.product().id();
    var risk = census.withComponents().get(question);
    if (risk != null) {
      return Stream.of(
              reply(true, risk, Risk.YES),
              reply(false, risk, Risk.NO),
              reply(null, risk, Risk.UNKNOWN))
          .filter(each -> !each.nodes().isZero());
    }
    return switch (question) {
      case EXPOSED -> Stream.of();
      case INSECURE -> census.bySecurity().stream().map(Answers::security);
      case UNSUPPORTED ->
          census.byVersion().stream()
              .map(each -> ended(each, List.of(support(id, each.version(), day))));
      case UNSUPPORTED_JAVA ->
          census.byJava().stream()
              .map(each -> ended(each, List.of(support(ReleasedVersions.JAVA, each.java(), day))));
      case UNSUPPORTED_COMPONENT ->
          census.byVersion().stream()
              .filter(each -> !each.components().isEmpty())
              .map(each -> ended(each, ofComponents(each, day)));
    };
  }

  /** A hidden group is unknown, and counts as the most that it can be. */
  private static Reply reply(@Nullable Boolean answer, Risk risk, int group) {
    var count = risk.nodes().get(group).count();
    return count == null ? new Reply(null, risk.nodes().limit(group)) : new Reply(answer, count);
  }

  private List<Support> ofComponents(Alike alike, LocalDate day) {
    return alike.components().stream()
        .map(each -> support(each.id(), each.version(), day))
        .toList();
  }

  private Support support(String product, String version, LocalDate day) {
    return policy.release(product, version).supportOn(day);
  }

  /** One part without support decides. A no needs all of them. */
  private static Reply ended(Alike alike, List<Support> parts) {
    if (parts.contains(Support.ENDED)) {
      return new Reply(true, alike.nodes());
    }
    return new Reply(parts.contains(Support.UNKNOWN) ? null : Boolean.FALSE, alike.nodes());
  }

  private Answer count(Question question, Stream<Reply> replies, List<Figure> hiddenYes) {
    var yes = new ArrayList<Figure>();
    var no = new ArrayList<Figure>();
    var unknown = new ArrayList<Figure>();
    for (var reply : replies.toList()) {
      var answer = reply.answer();
      (answer == null ? unknown : answer ? yes : no).add(reply.nodes());
    }
    var threshold = policy.threshold();
    // Zero would also be said of the nodes of which nothing is known.
    var isKnown = unknown.isEmpty() && !(yes.isEmpty() && no.isEmpty());
    return new Answer(
        question,
        yes.isEmpty() && !isKnown ? null : threshold.total(yes),
        no.isEmpty() && !isKnown ? null : threshold.total(no),
        threshold.total(unknown),
        yes.isEmpty() && !hiddenYes.isEmpty() ? threshold.total(hiddenYes) : null);
  }
}
