package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Expr;
import dev.usagetelemetry.profile.Lexer.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

final class FunctionReader {

  static final List<String> FUNCTIONS =
      List.of(
          "static",
          "class",
          "resource",
          "mbean",
          "manifest",
          "variable",
          "property",
          "any",
          "all",
          "none",
          "count",
          "sum",
          "min",
          "max",
          "first",
          "union",
          "distinct",
          "simpleName",
          "number",
          "versionAfter",
          "flag");

  private final Lexer lexer;
  private final Operand operand;

  FunctionReader(Lexer lexer, Operand operand) {
    this.lexer = lexer;
    this.operand = operand;
  }

  interface Operand {
    Expr read() throws ProfileException;
  }

  Expr read(String name) throws ProfileException {
    lexer.expect("(");
    var read =
        switch (name) {
          case "static" -> staticMembers();
          case "class" -> new Expr.ClassOf(lexer.className());
          case "resource" -> resource();
          case "mbean" -> new Expr.MBean(string(), second());
          case "manifest" -> manifest();
          case "variable" -> setting(Expr.Setting.Origin.VARIABLE);
          case "property" -> setting(Expr.Setting.Origin.PROPERTY);
          case "any", "all", "none" -> quantified(name);
          case "count", "sum", "min", "max", "first", "union", "distinct", "simpleName" ->
              aggregate(name);
          case "number" -> numberIn();
          case "versionAfter" -> versionAfter();
          case "flag" -> new Expr.Unary(Expr.Question.FLAG, operand.read());
          default ->
              throw lexer.error(
                  "there is no function " + name + NearestKey.sentence(name, FUNCTIONS) + " Look");
        };
    lexer.expect(")");
    return read;
  }

  private Expr setting(Expr.Setting.Origin origin) throws ProfileException {
    var name = string();
    if (name.isEmpty()) {
      throw lexer.refused("a variable or a property needs a name");
    }
    return new Expr.Setting(origin, name);
  }

  private Expr manifest() throws ProfileException {
    @Nullable Expr of = null;
    if (lexer.kind() != Kind.STRING) {
      of = operand.read();
      lexer.expect(",");
    }
    return new Expr.Manifest(of, string());
  }

  /**
   * Parses the arguments of {@code number(text, min, max)}. The range is limited, so that the
   * number cannot identify the server.
   */
  private Expr numberIn() throws ProfileException {
    var text = operand.read();
    lexer.expect(",");
    var min = whole();
    lexer.expect(",");
    var max = whole();
    if (min > max || (long) max - min > Expr.NumberIn.MAX_RANGE) {
      throw lexer.refused(
          "the bounds of number(text, least, most) can be at most "
              + Expr.NumberIn.MAX_RANGE
              + " apart");
    }
    return new Expr.NumberIn(text, min, max);
  }

  /**
   * Parses the arguments of {@code versionAfter(text, name)}. The name must begin with a letter and
   * not end in a number: after {@code '10.'}, the rest of an IP address would pass for a version.
   */
  private Expr versionAfter() throws ProfileException {
    var text = operand.read();
    var name = second();
    if (!name.matches("\\p{L}.*") || name.matches(".*[0-9]\\.?")) {
      throw lexer.refused(
          "the name in versionAfter(text, name) begins with a letter, and does not end in a number");
    }
    return new Expr.VersionAfter(text, name);
  }

  private int whole() throws ProfileException {
    if (lexer.literal().value() instanceof Integer number) {
      return number;
    }
    throw lexer.error("expected a number before this,");
  }

  private Expr quantified(String name) throws ProfileException {
    var of = operand.read();
    lexer.expect(",");
    return new Expr.Quantified(
        Expr.Quantifier.valueOf(name.toUpperCase(Locale.ROOT)), of, operand.read());
  }

  private Expr aggregate(String name) throws ProfileException {
    var of = new ArrayList<Expr>();
    do {
      of.add(operand.read());
    } while (lexer.take(","));
    return new Expr.Aggregate(Expr.Function.valueOf(name.toUpperCase(Locale.ROOT)), of);
  }

  private String string() throws ProfileException {
    return lexer.take(Kind.STRING);
  }

  private String second() throws ProfileException {
    lexer.expect(",");
    return string();
  }

  /**
   * Parses the arguments of {@code static(...)}. For a JDK class, whose static members can run
   * programs or change the host application, it returns an {@link Expr.Refused}.
   */
  private Expr staticMembers() throws ProfileException {
    var name = lexer.className();
    var members = new Expr.Static(name, lexer.take(",") ? operand.read() : null);
    return JdkReaders.isJdk(name)
        ? new Expr.Refused(members, "is refused: a profile can only read the server, not the JDK")
        : members;
  }

  /**
   * Parses the arguments of {@code resource(...)}. For a path that leaves the class path, it
   * returns an {@link Expr.Refused}.
   */
  private Expr resource() throws ProfileException {
    var resource = new Expr.Resource(string(), second());
    return Expr.Resource.isWithinClassPath(resource.path())
        ? resource
        : new Expr.Refused(resource, "is refused: that is not a path within the class path");
  }
}
