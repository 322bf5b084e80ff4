package dev.usagetelemetry.expression;

import dev.usagetelemetry.reflect.Members;
import dev.usagetelemetry.reflect.MethodArguments;
import dev.usagetelemetry.reflect.Types;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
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
      var declared = declared(target, variables.get(i), members);
      var sought = meant[i];
      if (!MethodArguments.isTextOrNumber(sought) || declared == sought.getClass()) {
        continue;
      }
      Object match = null;
      if (MethodArguments.isConvertible(sought, declared)) {
        match = MethodArguments.convert(declared, sought);
      } else if (members.read(target, VIEWS.getOrDefault(variables.get(i), ""))
          instanceof Collection<?> all) {
        // The container is asked first, because its comparator may ignore case, for example.
        var isThere = Lookups.ask(all, "contains", false, sought) != null;
        match = isThere ? sought : lookups.onlyEqual(sought, all.iterator());
      } else {
        continue;
      }
      if (match == null && method.startsWith("contains")) {
        return false;
      }
      meant[i] = match == null ? sought : match;
    }
    return members.read(target, method, meant);
  }

  /** Returns the declared class of a type variable; {@code Object} if it is unknown. */
  private static Class<?> declared(Object target, String variable, Members members) {
    return Types.of(target.getClass()).stream()
        .filter(type -> type.isInterface() && type.getName().contains(Lookups.GUAVA))
        .flatMap(type -> Arrays.stream(type.getTypeParameters()))
        .filter(each -> each.getName().equals(variable))
        .<Class<?>>flatMap(each -> Stream.ofNullable(members.typeArguments().of(target, each)))
        .findFirst()
        .orElse(Object.class);
  }
}
