package dev.usagetelemetry.expression;

import dev.usagetelemetry.capture.CapturedObject;
import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Field.Alternatives;
import dev.usagetelemetry.model.Field.Source;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.profile.ExprText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a field of a report has no value, by naming the step of its expression that yielded
 * nothing. It never quotes a text of the server.
 */
public final class Absence {

  /**
   * The prefix that marks an operand without a value, such as {@code b} in {@code count(a, b)}, in
   * a preview's list of absent fields. The space prevents a clash with a field's name.
   */
  public static final String OPERAND = "operand ";

  private final Readings readings;

  public Absence(Readings readings) {
    this.readings = readings;
  }

  /**
   * Returns why a report has no value for this field. If the server has a value that the profile
   * does not list, the explanation does not quote it.
   */
  public String why(Field field) {
    if (field.kind() instanceof FieldKind.Members && !isAbsent(field.source())) {
      return "there is no member that has both an id and a listed state";
    }
    var isOfAList =
        field.kind() instanceof FieldKind.Token || field.kind() instanceof FieldKind.Tally;
    if (isOfAList
        && field.source() instanceof Alternatives alternatives
        && !readings.dependsOnGoneObject(field.source().expressions())) {
      for (var expression : alternatives.expressions()) {
        if (!isAbsent(expression)) {
          return ExprText.of(expression) + " has a value that the field does not list";
        }
      }
    }
    return why(field.source());
  }

  private boolean isAbsent(Source source) {
    return readings.read(source, null) == null;
  }

  /**
   * Returns why each operand was skipped that had no value while its expression still had one, such
   * as {@code b} in {@code count(a, b)}. The key is then "operand b".
   */
  public Map<String, String> ofSkippedOperands() {
    var reasons = new LinkedHashMap<String, String>();
    for (var operand : readings.skippedOperands()) {
      reasons.put(OPERAND + ExprText.of(operand), "was skipped, since " + whySkipped(operand));
    }
    return reasons;
  }

  private String whySkipped(Expr operand) {
    if (readings.isOfAnElement(operand)) {
      return "it has no value for some elements";
    }
    return operand instanceof Expr.Name || firstAbsent(operand) != null
        ? why(operand)
        : "it has no value";
  }

  /**
   * Returns why the expressions or conditions that a field is read from yield no value. Only one of
   * them is explained.
   */
  public String why(Source source) {
    if (source instanceof Alternatives ways) {
      return why(ways.own().isEmpty() ? ways.expressions() : ways.own());
    }
    for (var condition : source.expressions()) {
      return "no condition can be evaluated: " + why(condition);
    }
    return "there are no conditions";
  }

  /**
   * Returns why none of a field's fallback expressions has a value. It explains the last expression
   * that was tried: evaluation stops early at one whose captured object is lost, as by garbage
   * collection.
   */
  private String why(List<Expr> alternatives) {
    for (var alternative : alternatives) {
      if (readings.dependsOnGoneObject(alternative)) {
        return why(alternative);
      }
    }
    return why(last(alternatives));
  }

  private String why(Expr expr) {
    if (expr instanceof Expr.Name name) {
      var let = readings.let(name.name());
      return let == null ? readings.whyAbsent(name.name()) : why(let);
    }
    var inner = firstAbsent(expr);
    return inner == null ? ExprText.of(expr) + " has no value" : why(inner);
  }

  private @Nullable Expr firstAbsent(Expr expr) {
    for (var operand : evaluatedBefore(expr)) {
      if (isAbsent(operand) || readings.dependsOnGoneObject(operand)) {
        return operand;
      }
    }
    return null;
  }

  private boolean isAbsent(Expr operand) {
    try {
      return !(operand instanceof Expr.Static) && readings.evaluate(operand, null) == null;
    } catch (RuntimeException failed) {
      return false;
    }
  }

  private static List<Expr> evaluatedBefore(Expr expr) {
    var operands = expr.operands();
    return expr instanceof Expr.Quantified ? operands.subList(0, 1) : operands;
  }

  /**
   * Describes when the garbage collector took the object of a capture, and what the profile's
   * author can do about it.
   */
  static String describeGone(String capture, CapturedObject gone) {
    return ("%s was captured at %s, released since: last seen at %s, gone at %s; the agent holds"
            + " objects weakly, unless they are single and cannot keep an application's classes"
            + " loaded, so capture one that the server keeps")
        .formatted(
            capture, time(gone.capturedAt()), time(gone.lastSeenAt()), time(gone.foundGoneAt()));
  }

  private static Instant time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
  }

  private static Expr last(List<Expr> alternatives) {
    return alternatives.get(alternatives.size() - 1);
  }
}
