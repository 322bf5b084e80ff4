package dev.usagetelemetry.capture;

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
 * Explains why a value is absent: it names the first step of its path that gave nothing. It uses
 * the words of the profile and never a text of the server.
 */
public final class Absence {

  /** Begins the key of a skipped operand among those of absent fields. No field has a space. */
  public static final String OPERAND = "operand ";

  private final Readings readings;

  public Absence(Readings readings) {
    this.readings = readings;
  }

  /**
   * Why a field is absent. If the field accepts only listed words, there may be a value. That is
   * the server's text, so it is not repeated.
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

  /** Why each operand that the readings have passed over had no value, by its text. */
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

  /** Why the last alternative of a source, the one for the oldest versions, gives nothing. */
  public String why(Source source) {
    if (source instanceof Alternatives) {
      return why(source.expressions());
    }
    for (var condition : source.expressions()) {
      return "no condition can be evaluated: " + why(condition);
    }
    return "there are no conditions";
  }

  /** If a captured object is gone, that is the reason: the alternatives after it were not tried. */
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

  /** The first absent operand; null if all have a value. */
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

  /** The operands that are evaluated first, without those that are evaluated for each element. */
  private static List<Expr> evaluatedBefore(Expr expr) {
    var operands = expr.operands();
    return expr instanceof Expr.Quantified ? operands.subList(0, 1) : operands;
  }

  /** Says when the garbage collector took the object of a capture, and what to do about it. */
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
