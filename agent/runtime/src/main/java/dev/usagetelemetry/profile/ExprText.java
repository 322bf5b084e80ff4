package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Expr.Quantifier;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes an expression in the syntax of profiles, with parentheses only where they are needed. */
public final class ExprText implements Expr.Visitor<ExprText.Level, String> {

  /** How tightly a construct binds, the loosest first. */
  enum Level {
    CHOICE,
    OR,
    AND,
    NOT,
    COMPARISON,
    SUM,
    PATH
  }

  private static final ExprText WRITER = new ExprText();

  private ExprText() {}

  /** Returns the expression as text that {@link ExprParser} parses into the same expression. */
  public static String of(Expr expr) {
    return at(Level.CHOICE, expr);
  }

  private static String at(Level place, Expr expr) {
    return Objects.requireNonNull(WRITER.visit(expr, place));
  }

  private static String bracketed(Level own, @Nullable Level place, String text) {
    return place != null && own.compareTo(place) < 0 ? "(" + text + ")" : text;
  }

  @Override
  public String literal(Expr.Literal expr, @Nullable Level place) {
    return text(expr.value());
  }

  private static String text(Object literal) {
    return literal instanceof List<?> listed
        ? listed.stream().map(ExprText::text).collect(Collectors.joining(", ", "(", ")"))
        : literal instanceof String text ? "'" + text + "'" : "" + literal;
  }

  @Override
  public String name(Expr.Name expr, @Nullable Level place) {
    return expr.name();
  }

  @Override
  public String element(Expr.It expr, @Nullable Level place) {
    return "it";
  }

  @Override
  public String staticMembers(Expr.Static expr, @Nullable Level place) {
    var near = expr.near();
    return "static(" + expr.className() + (near == null ? "" : ", " + of(near)) + ")";
  }

  @Override
  public String classOf(Expr.ClassOf expr, @Nullable Level place) {
    return "class(" + expr.className() + ")";
  }

  @Override
  public String resource(Expr.Resource expr, @Nullable Level place) {
    return "resource('" + expr.path() + "', '" + expr.key() + "')";
  }

  @Override
  public String refused(Expr.Refused expr, @Nullable Level place) {
    return at(place == null ? Level.CHOICE : place, expr.step());
  }

  @Override
  public String manifest(Expr.Manifest expr, @Nullable Level place) {
    return "manifest(" + ofManifest(expr.of()) + "'" + expr.key() + "')";
  }

  /**
   * Writes the first argument of {@code manifest(...)}. An argument that begins with a string gets
   * parentheses, since it would otherwise be parsed as the key.
   */
  private static String ofManifest(@Nullable Expr of) {
    if (of == null) {
      return "";
    }
    var text = of(of);
    return (text.startsWith("'") ? "(" + text + ")" : text) + ", ";
  }

  @Override
  public String setting(Expr.Setting expr, @Nullable Level place) {
    return expr.origin().name().toLowerCase(Locale.ROOT) + "('" + expr.name() + "')";
  }

  @Override
  public String mbean(Expr.MBean expr, @Nullable Level place) {
    return "mbean('" + expr.objectName() + "', '" + expr.attribute() + "')";
  }

  @Override
  public String field(Expr.Field expr, @Nullable Level place) {
    return at(Level.PATH, expr.of()) + "." + expr.name();
  }

  @Override
  public String call(Expr.Call expr, @Nullable Level place) {
    return at(Level.PATH, expr.of()) + "." + expr.method() + list(expr.arguments());
  }

  @Override
  public String at(Expr.At expr, @Nullable Level place) {
    return at(Level.PATH, expr.of()) + "[" + of(expr.key()) + "]";
  }

  @Override
  public String each(Expr.Each expr, @Nullable Level place) {
    return at(Level.PATH, expr.of()) + "[*]";
  }

  @Override
  public String aggregate(Expr.Aggregate expr, @Nullable Level place) {
    var isOfTypes = expr.function() == Expr.Function.SIMPLENAME;
    return (isOfTypes ? "simpleName" : lower(expr.function())) + list(expr.of());
  }

  @Override
  public String quantified(Expr.Quantified expr, @Nullable Level place) {
    return expr.quantifier() == Quantifier.WHERE
        ? at(Level.PATH, expr.of()) + "[where " + of(expr.condition()) + "]"
        : lower(expr.quantifier()) + list(List.of(expr.of(), expr.condition()));
  }

  @Override
  public String numberIn(Expr.NumberIn expr, @Nullable Level place) {
    return "number(" + of(expr.of()) + ", " + expr.min() + ", " + expr.max() + ")";
  }

  @Override
  public String versionAfter(Expr.VersionAfter expr, @Nullable Level place) {
    return "versionAfter(" + of(expr.of()) + ", '" + expr.name() + "')";
  }

  @Override
  public String unary(Expr.Unary expr, @Nullable Level place) {
    return switch (expr.question()) {
      case NOT -> bracketed(Level.NOT, place, "not " + at(Level.NOT, expr.of()));
      case EXISTS -> bracketed(Level.COMPARISON, place, at(Level.SUM, expr.of()) + " exists");
      case FLAG -> "flag(" + of(expr.of()) + ")";
    };
  }

  @Override
  public String binary(Expr.Binary expr, @Nullable Level place) {
    return switch (expr.operator()) {
      case OR -> binary(expr, Level.OR, Level.OR, Level.AND, place);
      case AND -> binary(expr, Level.AND, Level.AND, Level.NOT, place);
      case PLUS, MINUS -> binary(expr, Level.SUM, Level.SUM, Level.PATH, place);
      case IN -> binary(expr, Level.COMPARISON, Level.SUM, Level.PATH, place);
      default -> binary(expr, Level.COMPARISON, Level.SUM, Level.SUM, place);
    };
  }

  private static String binary(
      Expr.Binary expr, Level own, Level left, Level right, @Nullable Level place) {
    var sign = " " + expr.operator().sign() + " ";
    return bracketed(own, place, at(left, expr.left()) + sign + at(right, expr.right()));
  }

  @Override
  public String choice(Expr.Choice expr, @Nullable Level place) {
    var otherwise = expr.otherwise();
    var text = at(Level.OR, expr.value()) + " if " + at(Level.OR, expr.condition());
    return bracketed(
        Level.CHOICE, place, otherwise == null ? text : text + " else " + of(otherwise));
  }

  @Override
  public String is(Expr.Is expr, @Nullable Level place) {
    return bracketed(Level.COMPARISON, place, at(Level.SUM, expr.of()) + " is " + expr.className());
  }

  private static String list(List<? extends Expr> expressions) {
    return expressions.stream().map(ExprText::of).collect(Collectors.joining(", ", "(", ")"));
  }

  private static String lower(Enum<?> name) {
    return name.name().toLowerCase(Locale.ROOT);
  }
}
