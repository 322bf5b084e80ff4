package dev.usagetelemetry.profile;

import org.jspecify.annotations.Nullable;

/** Hints for people who write Java operators in a profile. */
final class JavaSyntaxHints {

  /**
   * Pairs of a Java operator or word and the hint on what to write instead. The first match wins.
   */
  private static final String[][] SIGNS = {
    {"==", "use a single = to compare"},
    {">=", "there is no >=: write \"not a < b\""},
    {"<=", "there is no <=: write \"not a > b\""},
    {"&&", "write \"and\""},
    {"||", "write \"or\""},
    {"->", "there are no lambdas: write \"[where it.x]\" or \"any(a, it.x)\""},
    {"?", "write \"a if condition else b\""},
    {"!", "write \"not\""},
    {"null", "there is no null: write \"a exists\" or \"not a exists\""},
    {"*", "only + and - are supported"},
    {"/", "only + and - are supported"},
    {"%", "only + and - are supported"},
    {"\"", "put text in single quotes"},
  };

  private JavaSyntaxHints() {}

  /**
   * Returns the hint for the Java operator at which an expression has failed to parse; null if
   * there is none.
   *
   * @param at where the parser stopped, which may be inside the operator
   */
  static @Nullable String hintAt(String expression, int at) {
    for (var sign : SIGNS) {
      var isHere = expression.startsWith(sign[0], at);
      var isAround = sign[0].length() == 2 && at > 0 && expression.startsWith(sign[0], at - 1);
      if (isHere || isAround) {
        return sign[1];
      }
    }
    return null;
  }
}
