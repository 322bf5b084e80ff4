package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Field.Span;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.model.Hook;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives from a field's expressions whether its number is a current state, a count of uses or a
 * peak. A mixture is refused, since the collector adds up uses over the days.
 */
final class CounterFields {

  /**
   * Whether each counter or {@code let} (named expression) is a current state, a count of uses or a
   * peak; empty for a {@code let} that mixes these.
   */
  private final Map<String, Optional<Span>> byName = new HashMap<>();

  private final List<Hook> counting;

  /**
   * Classifies each counter and named expression of a profile as a state, a count of uses or a
   * peak.
   *
   * @param lets the named expressions, in dependency order
   */
  CounterFields(List<Hook> hooks, Map<String, List<Expr>> lets) {
    counting = hooks.stream().filter(Hook::counts).toList();
    for (var hook : counting) {
      byName.put(hook.slot(), Optional.of(hook.countsUses() ? Span.USES : Span.PEAK));
    }
    lets.forEach((name, let) -> byName.put(name, common(let)));
  }

  /**
   * Returns whether a field's numbers are a current state, a count of uses or a peak, and refuses a
   * mixture. A field without numbers is a state.
   *
   * @param at the JSON value that an error points to
   */
  Span spanOf(FieldKind kind, List<Expr> expressions, Jsonc at) throws ProfileException {
    var isNumber = kind instanceof FieldKind.Whole || kind instanceof FieldKind.Count;
    if (!isNumber && !(kind instanceof FieldKind.OfElements)) {
      return Span.NOW;
    }
    var span = common(expressions).orElse(null);
    if (span == null) {
      throw at.error(
          isNumber
              ? "uses can only be added to other uses, and a peak only be compared"
              : "a counter keeps no objects, so a tally names it and nothing else; to count by"
                  + " class, let it take \"argument 1.class\"");
    } else if (span == Span.NOW || isNumber) {
      return span;
    } else if (span != Span.USES
        || !(kind instanceof FieldKind.Tally tally)
        || expressions.stream().anyMatch(each -> hooksOf(each).findAny().isEmpty())) {
      throw at.error("a counter is read as a count, or by its name as a tally of listed tokens");
    } else if (expressions.stream()
        .flatMap(this::hooksOf)
        .anyMatch(hook -> hook.effect() == Hook.Effect.ADD && hook.label().isEmpty())) {
      throw at.error("a counter with \"add\" takes no text: read it as a count");
    } else if (!tally.vocabulary().tokens().keySet().stream().allMatch(ShownText::isPrintable)) {
      // A counter's texts are stored in one tab-separated line of the hook index.
      throw at.error("a counted text cannot contain tabs or line breaks");
    }
    return span;
  }

  /**
   * Returns the labels under which the counters named by these expressions count their hooked
   * methods separately; empty if the profile gives none.
   */
  List<String> labelsOf(List<Expr> expressions) {
    return expressions.stream()
        .flatMap(this::hooksOf)
        .map(Hook::label)
        .filter(label -> !label.isEmpty())
        .toList();
  }

  private Stream<Hook> hooksOf(Expr expr) {
    return counting.stream()
        .filter(hook -> expr instanceof Expr.Name name && name.name().equals(hook.slot()));
  }

  private Optional<Span> common(List<Expr> expressions) {
    var spans = expressions.stream().map(this::of).distinct().toList();
    return spans.size() > 1 ? Optional.empty() : spans.stream().findAny().orElse(now());
  }

  private Optional<Span> of(Expr expr) {
    if (expr instanceof Expr.Name name) {
      return byName.getOrDefault(name.name(), now());
    } else if (expr instanceof Expr.Choice choice) {
      return common(
          Stream.concat(Stream.of(choice.value()), Stream.ofNullable(choice.otherwise())).toList());
    }
    return common(expr.operands()).filter(span -> span == Span.NOW || keeps(expr, span));
  }

  /**
   * Returns whether an operation on usage counts, or on peaks, yields the same kind of number: only
   * a sum of usage counts and a maximum of peaks do.
   */
  private static boolean keeps(Expr expr, Span span) {
    if (expr instanceof Expr.Aggregate aggregate) {
      return aggregate.function() == (span == Span.USES ? Expr.Function.SUM : Expr.Function.MAX);
    }
    return span == Span.USES
        && expr instanceof Expr.Binary binary
        && binary.operator() == Expr.Operator.PLUS;
  }

  private static Optional<Span> now() {
    return Optional.of(Span.NOW);
  }
}
