package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.model.Expr.Literal;
import dev.usagetelemetry.model.Expr.Operator;
import dev.usagetelemetry.model.Expr.Question;
import dev.usagetelemetry.profile.Lexer.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Parses an expression by recursive descent, with one method for each level of the grammar:
 *
 * <pre>
 * choice     = or [ "if" or [ "else" choice ] ]
 * or         = and { "or" and }
 * and        = not { "and" not }
 * not        = "not" not | comparison
 * comparison = sum [ ("=" | "!=" | "&lt;" | "&gt;" | "starts" | "ends" | "contains") sum
 *                  | "in" ( "(" literal { "," literal } ")" | path ) | "is" class | "exists" ]
 * sum        = path { ("+" | "-") path }
 * path       = root { "." name [ "(" arguments ")" ] | "[" ("*" | literal | "where" choice) "]" }
 * </pre>
 */
final class ExprParser {

  /**
   * The deepest allowed nesting of an expression, which keeps the parser from exhausting the host
   * application's stack. Real profiles stay below it.
   */
  private static final int MAX_DEPTH = 64;

  /**
   * The most characters in an expression, which bounds the recursion when it is evaluated. The
   * longest built-in expression has about 400.
   */
  private static final int MAX_LENGTH = 2_000;

  private static final Set<Operator> COMPARISONS = EnumSet.range(Operator.EQUAL, Operator.CONTAINS);

  private final Lexer lexer;
  private final FunctionReader functions;
  private final Set<String> names;
  private int depth;

  private ExprParser(Lexer lexer, Set<String> names) {
    this.lexer = lexer;
    this.names = names;
    this.functions = new FunctionReader(lexer, this::choice);
  }

  static Expr parse(String text, Set<String> names) throws ProfileException {
    if (text.length() > MAX_LENGTH) {
      throw new ProfileException(0, "an expression has more than " + MAX_LENGTH + " characters");
    }
    var parser = new ExprParser(new Lexer(text), names);
    var expr = parser.choice();
    if (parser.lexer.kind() != Kind.END) {
      throw parser.lexer.error("unexpected text");
    }
    return expr;
  }

  private Expr choice() throws ProfileException {
    increaseDepth();
    var value = or();
    if (lexer.take("if")) {
      var condition = or();
      value = new Expr.Choice(value, condition, lexer.take("else") ? choice() : null);
    }
    depth--;
    return value;
  }

  private Expr or() throws ProfileException {
    return chain(Set.of(Operator.OR), this::and);
  }

  private Expr and() throws ProfileException {
    return chain(Set.of(Operator.AND), this::not);
  }

  private Expr sum() throws ProfileException {
    return chain(Set.of(Operator.PLUS, Operator.MINUS), this::path);
  }

  private Expr chain(Set<Operator> operators, FunctionReader.Operand operand)
      throws ProfileException {
    var left = operand.read();
    for (var next = taken(operators); next != null; next = taken(operators)) {
      left = new Expr.Binary(left, next, operand.read());
    }
    return left;
  }

  private @Nullable Operator taken(Set<Operator> operators) throws ProfileException {
    for (var operator : operators) {
      if (lexer.take(operator.sign())) {
        return operator;
      }
    }
    return null;
  }

  private void increaseDepth() throws ProfileException {
    if (++depth > MAX_DEPTH) {
      throw new ProfileException(0, "an expression is nested too deeply");
    }
  }

  private Expr not() throws ProfileException {
    if (!lexer.take("not")) {
      return comparison();
    }
    increaseDepth();
    var negated = new Expr.Unary(Question.NOT, not());
    depth--;
    return negated;
  }

  private Expr comparison() throws ProfileException {
    var left = sum();
    var comparison = taken(COMPARISONS);
    if (comparison != null) {
      return new Expr.Binary(left, comparison, sum());
    } else if (lexer.take("in")) {
      var isListed = lexer.is("(") || lexer.kind() == Kind.STRING;
      return new Expr.Binary(left, Operator.IN, isListed ? listed() : path());
    } else if (lexer.take("is")) {
      return new Expr.Is(left, lexer.className());
    }
    return lexer.take("exists") ? new Expr.Unary(Question.EXISTS, left) : left;
  }

  private Literal listed() throws ProfileException {
    var listed = new ArrayList<Object>();
    lexer.expect("(");
    do {
      listed.add(lexer.literal().value());
    } while (lexer.take(","));
    lexer.expect(")");
    return new Literal(listed);
  }

  private Expr path() throws ProfileException {
    var path = root();
    while (true) {
      if (lexer.take(".")) {
        if (path instanceof Literal && lexer.kind() == Kind.NUMBER) {
          throw lexer.refused("only whole numbers are allowed");
        }
        var call = lexer.isCall();
        var name = lexer.take(Kind.NAME);
        path = call ? call(path, name) : new Expr.Field(path, name);
      } else if (lexer.take("[")) {
        path = bracket(path);
      } else {
        return path;
      }
    }
  }

  /**
   * Parses a method call. Whether the method has side effects is checked later, once its class is
   * known.
   */
  private Expr call(Expr of, String method) throws ProfileException {
    var arguments = arguments();
    var call = new Expr.Call(of, method, arguments);
    if (method.equals("split") && !isList(arguments)) {
      return new Expr.Refused(call, "is refused: a text can be split only at ',' or ', '");
    }
    for (var argument : arguments) {
      if (argument instanceof Literal literal && isAddress(literal.value())) {
        return new Expr.Refused(call, "is refused: an argument cannot be a URL or a path");
      }
    }
    return call;
  }

  /**
   * Returns whether an argument looks like a URL, an absolute path or a path with {@code ..}, which
   * a server's method could open.
   */
  private static boolean isAddress(Object argument) {
    return argument instanceof String text
        && (text.contains("//")
            || text.contains("..")
            || (text.startsWith("/") && text.length() > 1));
  }

  private static boolean isList(List<Expr> arguments) {
    return arguments.size() == 1
        && arguments.get(0) instanceof Literal literal
        && JdkReaders.isListSeparator(literal.value());
  }

  private Expr bracket(Expr of) throws ProfileException {
    Expr path;
    if (lexer.take("*")) {
      path = new Expr.Each(of);
    } else if (lexer.take("where")) {
      path = new Expr.Quantified(Expr.Quantifier.WHERE, of, choice());
    } else {
      path = new Expr.At(of, lexer.literal());
    }
    lexer.expect("]");
    return path;
  }

  private Expr root() throws ProfileException {
    if (lexer.kind() == Kind.STRING || lexer.kind() == Kind.NUMBER || lexer.is("-")) {
      return lexer.literal();
    }
    if (lexer.take("(")) {
      var inner = choice();
      lexer.expect(")");
      return inner;
    }
    if (lexer.is("true") || lexer.is("false")) {
      return lexer.literal();
    }
    if (lexer.kind() == Kind.NAME && lexer.isCall()) {
      return functions.read(lexer.take(Kind.NAME));
    }
    if (lexer.take("it")) {
      return new Expr.It();
    }
    if (lexer.kind() == Kind.NAME && !names.contains(lexer.text())) {
      throw lexer.error(
          "unknown name \""
              + lexer.text()
              + "\""
              + NearestKey.sentence(lexer.text(), new TreeSet<>(names))
              + " Look");
    }
    return new Expr.Name(lexer.take(Kind.NAME));
  }

  /**
   * The reserved words of the expression language, which cannot be the name of a capture or a
   * {@code let}.
   */
  static final Set<String> WORDS =
      Set.of(
          "it",
          "true",
          "false",
          "and",
          "or",
          "not",
          "in",
          "is",
          "exists",
          "starts",
          "ends",
          "contains",
          "where",
          "if",
          "else");

  private List<Expr> arguments() throws ProfileException {
    var arguments = new ArrayList<Expr>();
    lexer.expect("(");
    if (!lexer.is(")")) {
      do {
        arguments.add(choice());
      } while (lexer.take(","));
    }
    lexer.expect(")");
    return arguments;
  }
}
