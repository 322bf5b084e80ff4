package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Expr.Literal;

final class Lexer {

  static final String OF_THE_AGENT = "a profile cannot read the agent itself";

  enum Kind {
    NAME,
    STRING,
    NUMBER,
    SIGN,
    END
  }

  private final String text;
  private int from;
  private int at;
  private Kind kind = Kind.END;

  Lexer(String text) throws ProfileException {
    this.text = text;
    if (ShownText.unprintable(text) != null) {
      throw new ProfileException(0, "a control character in \"" + text + "\"");
    }
    advance();
  }

  Kind kind() {
    return kind;
  }

  String text() {
    return kind == Kind.STRING ? text.substring(from + 1, at - 1) : text.substring(from, at);
  }

  boolean is(String sign) {
    return kind != Kind.STRING && at - from == sign.length() && text.startsWith(sign, from);
  }

  boolean take(String sign) throws ProfileException {
    if (!is(sign)) {
      return false;
    }
    advance();
    return true;
  }

  void expect(String sign) throws ProfileException {
    if (!take(sign)) {
      throw error("expected " + sign);
    }
  }

  String take(Kind expected) throws ProfileException {
    if (kind != expected) {
      throw error("expected a " + expected.name().toLowerCase(java.util.Locale.ROOT));
    }
    var taken = text();
    advance();
    return taken;
  }

  /**
   * Returns whether an opening parenthesis directly follows the current token, as it does after the
   * name of a function or a method.
   */
  boolean isCall() {
    return at < text.length() && text.charAt(at) == '(';
  }

  ProfileException error(String problem) {
    var hint = JavaSyntaxHints.hintAt(text, from);
    if (hint != null) {
      return refused(hint);
    }
    var here = kind == Kind.END ? "at the end of" : "at \"" + text.substring(from) + "\" in";
    return new ProfileException(0, problem + " " + here + " \"" + text + "\"");
  }

  ProfileException refused(String why) {
    return new ProfileException(0, why + ". Look at \"" + text + "\"");
  }

  private void advance() throws ProfileException {
    while (at < text.length() && text.charAt(at) == ' ') {
      at++;
    }
    from = at;
    if (at == text.length()) {
      kind = Kind.END;
      return;
    }
    var c = text.charAt(at++);
    if (Character.isJavaIdentifierStart(c)) {
      kind = Kind.NAME;
      while (at < text.length() && Character.isJavaIdentifierPart(text.charAt(at))) {
        at++;
      }
    } else if (c >= '0' && c <= '9') {
      kind = Kind.NUMBER;
      while (at < text.length() && Character.isDigit(text.charAt(at))) {
        at++;
      }
    } else if (c == '\'') {
      kind = Kind.STRING;
      var end = text.indexOf('\'', at);
      if (end < 0) {
        throw new ProfileException(0, "an unterminated string in \"" + text + "\"");
      }
      at = end + 1;
    } else {
      kind = Kind.SIGN;
      if (text.startsWith("!=", from)) {
        at++;
      }
    }
  }

  Literal literal() throws ProfileException {
    if (kind == Kind.STRING) {
      return new Literal(take(Kind.STRING));
    } else if (is("true") || is("false")) {
      return new Literal(Boolean.valueOf(take(Kind.NAME)));
    }
    var minus = take("-");
    if (!minus && kind != Kind.NUMBER) {
      throw error("expected a number or a text in single quotes");
    }
    try {
      var number = Integer.parseInt(take(Kind.NUMBER));
      return new Literal(minus ? -number : number);
    } catch (NumberFormatException tooLarge) {
      throw error("a number is too large");
    }
  }

  String className() throws ProfileException {
    var name = new StringBuilder(take(Kind.NAME));
    while (take(".")) {
      name.append('.').append(take(Kind.NAME));
    }
    if (isOfTheAgent(name.toString())) {
      throw refused(OF_THE_AGENT);
    }
    return name.toString();
  }

  /**
   * Returns whether a class is in the agent's entry package, which profiles may not read since it
   * holds all settings.
   */
  static boolean isOfTheAgent(String className) {
    return className.startsWith("dev.usagetelemetry.entry.");
  }
}
