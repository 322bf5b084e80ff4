package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.model.Expr;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExprParserTest {

  private static final Set<String> NAMES = Set.of("server", "jobs");

  /** Compares each construct with one that has redundant parentheses or spaces. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          server.a.b()                             | ((server).a).b()
          server.a[0]['k'][*][where it.x]          | server.a [ 0 ] [ 'k' ] [ * ] [ where ( it.x ) ]
          server.a = 1 or server.b and server.c    | (server.a = 1) or ((server.b) and (server.c))
          not server.a = 1                         | not (server.a = 1)
          not not server.a                         | not (not server.a)
          server.a - 1 + 2 - server.b              | ((server.a - 1) + 2) - server.b
          server.a + 1 < server.b                  | (server.a + 1) < (server.b)
          server.a != -1                           | server.a!=-1
          server.a in ('x', 2, true, -3)           | server.a in('x',2,true,-3)
          server.a is x.y.Z                        | (server.a) is x.y.Z
          server.a starts 'x' and server.b exists  | (server.a starts 'x') and (server.b exists)
          count(server.a)                          | count( (server.a) )
          union(server.a, jobs, first(jobs))       | union(server.a,jobs,first(jobs))
          any(jobs, it.on or it.off)               | any(jobs, (it.on or it.off))
          static(a.b.C).D.e('x', 1)                | (static(a.b.C)).D.e('x',1)
          static(a.b.C, jobs).D                    | static(a.b.C, (jobs)).D
          manifest(server, 'Key')                  | manifest((server), 'Key')
          server.a ends 'x' or server.a contains 'y' | (server.a ends 'x') or (server.a contains 'y')
          'a' in server.names and server.b         | ('a' in server.names) and server.b
          server.a if server.b or server.c else 3  | (server.a) if (server.b or server.c) else (3)
          number(server.a, -1, 5) + 1              | (number((server.a),-1,5)) + 1
          """)
  void ignores_redundant_parentheses_and_spaces(String text, String same) throws Exception {
    assertThat(parse(text)).isEqualTo(parse(same));
  }

  @Test
  void parses_simple_expressions() throws Exception {
    var server = new Expr.Name("server");
    assertThat(parse("server.a()")).isEqualTo(new Expr.Call(server, "a", List.of()));
    assertThat(parse("resource('p', 'k')")).isEqualTo(new Expr.Resource("p", "k"));
    assertThat(parse("manifest('k')")).isEqualTo(new Expr.Manifest(null, "k"));
    assertThat(parse("mbean('n', 'a')")).isEqualTo(new Expr.MBean("n", "a"));
    assertThat(parse("class(a.b.C$D)")).isEqualTo(new Expr.ClassOf("a.b.C$D"));
    assertThat(parse("-5")).isEqualTo(new Expr.Literal(-5));
    assertThat(parse("'it'")).isEqualTo(new Expr.Literal("it"));
    assertThat(parse("true")).isEqualTo(new Expr.Literal(true));
    assertThat(parse("server[*]")).isEqualTo(new Expr.Each(server));
  }

  @Test
  void keywords_can_be_names_of_members() throws Exception {
    var server = new Expr.Name("server");
    assertThat(parse("server.in")).isEqualTo(new Expr.Field(server, "in"));
    assertThat(parse("server.is()")).isEqualTo(new Expr.Call(server, "is", List.of()));
    assertThat(parse("server.count")).isEqualTo(new Expr.Field(server, "count"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          server..a             | expected a name at ".a"
          server.a(             | at the end
          server.a(1            | expected ) at the end
          server[1              | expected ] at the end
          server[server]        | expected a number or a text in single quotes at "server]"
          server[where]         | expected a name at "]"
          server.a b            | unexpected text at "b"
          server.a = 1 = 2      | unexpected text at "= 2"
          server.a > 0.5        | only whole numbers are allowed. Look at "server.a > 0.5"
          99999999999           | a number is too large
          cuont(server)         | there is no function cuont, did you mean "count"?
          count()               | expected a name at ")"
          any(server)           | expected , at ")"
          any(server, it.a, it) | expected ) at ", it)"
          resource('a')         | expected , at ")"
          class('a')            | expected a name
          server.a in ()        | expected a number or a text in single quotes at ")"
          """)
  void reports_a_mistake_and_its_position(String text, String expected) {
    assertThatThrownBy(() -> parse(text))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining(expected);
  }

  private static Expr parse(String text) throws ProfileException {
    return ExprParser.parse(text, NAMES);
  }

  @Test
  void rejects_expressions_that_are_too_deep_or_too_long() {
    assertThatThrownBy(() -> parse("(".repeat(900) + "1" + ")".repeat(900)))
        .hasMessage("an expression is nested too deeply");
    assertThatThrownBy(() -> parse("not ".repeat(400) + "true"))
        .hasMessage("an expression is nested too deeply");
    assertThatThrownBy(() -> parse("server" + ".a".repeat(10_000)))
        .hasMessage("an expression has more than 2000 characters");
  }
}
