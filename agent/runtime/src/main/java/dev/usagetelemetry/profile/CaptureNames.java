package dev.usagetelemetry.profile;

import dev.usagetelemetry.model.Expr;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the captures that expressions read, directly or through a profile's {@code let}s. */
public final class CaptureNames {

  private CaptureNames() {}

  public static Set<String> in(List<Expr> expressions, Map<String, List<Expr>> lets) {
    var names = new HashSet<String>();
    add(expressions, lets, names);
    names.removeAll(lets.keySet());
    return names;
  }

  /** Follows each let only once, since the time could otherwise double with each level. */
  private static void add(List<Expr> expressions, Map<String, List<Expr>> lets, Set<String> to) {
    for (var expression : expressions) {
      if (!(expression instanceof Expr.Name name)) {
        add(expression.operands(), lets, to);
      } else if (to.add(name.name())) {
        add(lets.getOrDefault(name.name(), List.of()), lets, to);
      }
    }
  }
}
