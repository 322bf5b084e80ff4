package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Expr.Operator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Turns expressions into text and back, since {@code explain} shows them as they were read. */
class ExprTextTest {

  private static final Set<String> NAMES = Set.of("server", "jobs");

  private final Random random = new Random(20261127);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "not (server.a and server.b)",
        "not (server.a or server.b) and jobs exists",
        "server.x - (server.y - 1)",
        "server.x - server.y - 1",
        "(server.a and server.b) exists",
        "(server.a + 1).b",
        "server.a or server.b and server.c",
        "(server.a or server.b) and server.c",
        "server.a and (server.b and server.c)",
        "(server.a = 1) = true",
        "not not server.a",
        "manifest(('a'), 'Key')",
        "simpleName(server)",
        "static(a.b.C, jobs).d",
        "server.a if server.b else server.c if jobs exists",
        "(server.a if server.b) or server.c",
        "(server.a if server.b) if server.c",
        "server.a in jobs.names and server.b"
      })
  void writes_parentheses_only_where_needed(String text) throws Exception {
    assertThat(ExprText.of(ExprParser.parse(text, NAMES))).isEqualTo(text);
  }

  @Test
  void random_expressions_survive_a_round_trip() throws Exception {
    for (var i = 0; i < 10_000; i++) {
      var expr = expr(4);
      var text = ExprText.of(expr);
      assertThat(ExprParser.parse(text, NAMES)).as(text).isEqualTo(expr);
    }
  }

  private Expr expr(int depth) {
    if (depth == 0) {
      return root();
    }
    var less = depth - 1;
    return switch (random.nextInt(22)) {
      case 0, 1, 3, 4, 7, 8 -> binary(less, pick(Operator.values()));
      case 2, 6 -> new Expr.Unary(pick(Expr.Question.values()), expr(less));
      case 5 -> new Expr.Is(expr(less), "a.b.C$D");
      case 9, 10 -> new Expr.Field(expr(less), "field");
      case 11, 12 -> new Expr.Call(expr(less), "size", List.of(expr(less), expr(less)));
      case 13 -> new Expr.At(expr(less), literal());
      case 14 -> new Expr.Each(expr(less));
      case 16 -> new Expr.Aggregate(pick(Expr.Function.values()), List.of(expr(less), expr(less)));
      case 15, 17 -> new Expr.Quantified(pick(Expr.Quantifier.values()), expr(less), expr(less));
      case 18 -> new Expr.Manifest(expr(less), "Key");
      case 19 -> new Expr.Choice(expr(less), expr(less), random.nextBoolean() ? expr(less) : null);
      case 20 -> new Expr.NumberIn(expr(less), -1, 100);
      default -> new Expr.Static("a.b.C", expr(less));
    };
  }

  /** Several values are a list, or what a path leads to. */
  private Expr binary(int less, Operator operator) {
    var right =
        operator != Operator.IN
            ? expr(less)
            : random.nextBoolean()
                ? new Expr.Literal(List.of(literal().value(), literal().value()))
                : new Expr.Field(new Expr.Name("jobs"), "names");
    return new Expr.Binary(expr(less), operator, right);
  }

  private Expr root() {
    return switch (random.nextInt(10)) {
      case 7 -> new Expr.Setting(Expr.Setting.Origin.VARIABLE, "IMAGE");
      case 8 -> new Expr.Setting(Expr.Setting.Origin.PROPERTY, "a.b");
      case 0 -> new Expr.It();
      case 1 -> new Expr.ClassOf("a.b.C");
      case 2 -> new Expr.Resource("a/b.properties", "key");
      case 3 -> new Expr.Manifest(null, "Key");
      case 4 -> new Expr.MBean("a:type=B", "C");
      case 5 -> literal();
      case 6 -> new Expr.Static("a.b.C", null);
      default -> new Expr.Name(random.nextBoolean() ? "server" : "jobs");
    };
  }

  private Expr.Literal literal() {
    return switch (random.nextInt(3)) {
      case 0 -> new Expr.Literal(random.nextInt(200) - 100);
      case 1 -> new Expr.Literal(random.nextBoolean());
      default -> new Expr.Literal("a text, and (more)");
    };
  }

  private <T> T pick(T[] of) {
    return of[random.nextInt(of.length)];
  }
}
