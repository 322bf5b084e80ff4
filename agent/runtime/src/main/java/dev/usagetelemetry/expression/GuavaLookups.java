package dev.usagetelemetry.expression;

import dev.usagetelemetry.reflect.Members;
import dev.usagetelemetry.reflect.MethodArguments;
import dev.usagetelemetry.reflect.Types;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers the lookups that Guava's {@code Multimap}, {@code Table} and {@code Multiset} add. */
public final class GuavaLookups {

  /** The method that lists all values of each type variable of these interfaces. */
  private static final Map<String, String> VIEWS =
      Map.of(
          "K", "keySet", "V", "values", "R", "rowKeySet", "C", "columnKeySet", "E", "elementSet");

  private GuavaLookups() {}

  /** Returns the type variable of each argument; none if the call is no such lookup. */
  public static List<String> variables(String className, String method, int argumentCount) {
    if (!className.contains(Lookups.GUAVA)) {
      return List.of();
    }
    return switch (method + argumentCount) {
      case "containsKey1", "get1" -> List.of("K");
      case "containsValue1" -> List.of("V");
      case "containsEntry2" -> List.of("K", "V");
      case "containsRow1", "row1" -> List.of("R");
      case "containsColumn1", "column1" -> List.of("C");
      case "contains2", "get2" -> List.of("R", "C");
      case "count1" -> List.of("E");
      default -> List.of();
    };
  }

  /** Calls the method with the keys or elements that its texts and numbers stand for. */
  static @Nullable Object answer(
      Object target, String method, Object[] arguments, Members members, Lookups lookups) {
    var variables = variables(target.getClass().getName(), method, arguments.length);
    var meant = arguments.clone();
    for (var i = 0; i < meant.length; i++) {
      if (MethodArguments.isTextOrNumber(meant[i])
          && !isDeclared(target, variables.get(i), meant[i].getClass(), members)
          && members.read(target, VIEWS.getOrDefault(variables.get(i), ""))
              instanceof Collection<?> all) {
        var match = lookups.onlyEqual(meant[i], all.iterator());
        if (match == null && method.startsWith("contains")) {
          return false;
        }
        meant[i] = match == null ? meant[i] : match;
      }
    }
    return members.read(target, method, meant);
  }

  /** Returns whether a variable is declared as this class, so that no search is needed. */
  private static boolean isDeclared(Object target, String variable, Class<?> as, Members members) {
    return Types.of(target.getClass()).stream()
        .filter(type -> type.isInterface() && type.getName().contains(Lookups.GUAVA))
        .flatMap(type -> Arrays.stream(type.getTypeParameters()))
        .anyMatch(
            each ->
                each.getName().equals(variable) && members.typeArguments().of(target, each) == as);
  }
}
