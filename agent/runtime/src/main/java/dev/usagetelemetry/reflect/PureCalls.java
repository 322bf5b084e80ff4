package dev.usagetelemetry.reflect;

import dev.usagetelemetry.profile.JdkReaders;
import dev.usagetelemetry.profile.MethodNames;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;

/**
 * Keeps profiles from calling methods that may have side effects, or that return nothing. A
 * server's own method is judged by its name ({@link MethodNames}), unless it is a field's accessor.
 *
 * <p>A method that a JDK type declares must be allowed by {@link JdkReaders}, even if a server's
 * class overrides it, as with {@code Runnable.run()}.
 */
public final class PureCalls {

  private PureCalls() {}

  /**
   * Returns whether a class belongs to the JDK. A dynamic proxy class never does, since it has a
   * server's methods.
   */
  public static boolean isJdk(Class<?> type) {
    if (Proxy.isProxyClass(type)) {
      return false;
    }
    var module = type.getModule().getName();
    return module == null
        ? type.getClassLoader() == null
        : module.startsWith("java.") || module.startsWith("jdk.");
  }

  /**
   * Checks that a profile may call this method.
   *
   * @param receiver the class of the target object, or the class with the static method
   * @throws ReadingFailed if the method may have side effects, returns nothing or a resource, or
   *     gets a URL, whose comparison would look up its host
   */
  static void require(Method method, Class<?> receiver, Object[] arguments) {
    if (!isReader(method, receiver)) {
      throw new ReadingFailed("is not called: a profile calls only methods that read");
    }
    for (var argument : arguments) {
      if (Comparing.hasUrl(argument)) {
        throw new ReadingFailed("is not called: comparing a URL looks up its host");
      }
    }
  }

  private static boolean isReader(Method method, Class<?> receiver) {
    for (var type : Types.of(method.getReturnType())) {
      if (JdkReaders.isForbiddenResult(type.getName())) {
        return false;
      }
    }
    var hasSideEffects = MethodNames.hasSideEffects(method.getName(), method.getParameterCount());
    if (Modifier.isStatic(method.getModifiers())) {
      return !hasSideEffects && !isJdk(method.getDeclaringClass());
    }
    var ofTheJdk = false;
    for (var type : Types.of(receiver)) {
      if (isJdk(type) && declares(type, method)) {
        ofTheJdk = true;
        var name = type.getName();
        if (JdkReaders.isReader(name, method.getName(), method.getParameterCount())
            && !(JdkReaders.isOnlyForServers(name) && isJdk(receiver))) {
          return true;
        }
      }
    }
    // A JDK method that gets here is not on the allow-list. A server's own method is allowed if its
    // name suggests no side effect, or if it is a field's accessor.
    return !ofTheJdk && (!hasSideEffects || isAccessor(method, receiver));
  }

  /**
   * Returns whether a method looks like an accessor: it has no parameters, and the class has an
   * instance field of the same name and type.
   */
  private static boolean isAccessor(Method method, Class<?> receiver) {
    if (method.getParameterCount() > 0) {
      return false;
    }
    for (var type : Types.of(receiver)) {
      for (var field : type.getDeclaredFields()) {
        if (field.getName().equals(method.getName())
            && field.getType() == method.getReturnType()
            && !Modifier.isStatic(field.getModifiers())) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether a type declares an instance method that this method may override. Compares only
   * the name and the number of parameters, since overrides of generic methods have other types.
   */
  private static boolean declares(Class<?> type, Method method) {
    for (var declared : type.getDeclaredMethods()) {
      if (declared.getName().equals(method.getName())
          && declared.getParameterCount() == method.getParameterCount()
          && !Modifier.isStatic(declared.getModifiers())
          && !Modifier.isPrivate(declared.getModifiers())) {
        return true;
      }
    }
    return false;
  }
}
