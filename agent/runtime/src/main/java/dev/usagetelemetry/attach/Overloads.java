package dev.usagetelemetry.attach;

import dev.usagetelemetry.model.Hook;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds methods of a hooked class with the hook's method name but other parameters. If a hook never
 * fires, the server often calls one of these.
 */
final class Overloads {

  private static final String CONSTRUCTOR = "<init>";

  private final List<Class<?>> loaded;

  Overloads(List<Class<?>> loaded) {
    this.loaded = loaded;
  }

  /**
   * Returns a hint such as "; the class also has start(int)" that lists the overloads which a hook
   * does not match; empty if there are none or the class is not loaded.
   */
  String describeOthers(Hook hook) {
    for (var type : loaded) {
      if (type.getName().equals(hook.className())) {
        var others = others(type, hook);
        return others.isEmpty() ? "" : "; the class also has " + others;
      }
    }
    return "";
  }

  private static String others(Class<?> type, Hook hook) {
    try {
      var isConstructor = hook.method().equals(CONSTRUCTOR);
      Executable[] all = isConstructor ? type.getDeclaredConstructors() : type.getDeclaredMethods();
      return Arrays.stream(all)
          .filter(each -> isConstructor || each.getName().equals(hook.method()))
          .filter(each -> !hook.matches(hook.method(), descriptor(each)))
          .map(each -> (isConstructor ? type.getSimpleName() : each.getName()) + parameters(each))
          .sorted()
          .distinct()
          .collect(Collectors.joining(", "));
    } catch (LinkageError incompleteClassPath) {
      return "";
    }
  }

  private static String descriptor(Executable method) {
    return MethodType.methodType(void.class, method.getParameterTypes()).toMethodDescriptorString();
  }

  private static String parameters(Executable method) {
    return Arrays.stream(method.getParameterTypes())
        .map(Class::getTypeName)
        .collect(Collectors.joining(", ", "(", ")"));
  }
}
