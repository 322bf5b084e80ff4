package dev.usagetelemetry.capture;

import dev.usagetelemetry.profile.JdkReaders;
import dev.usagetelemetry.profile.MethodNames;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;

/**
 * Refuses to call a method that may have side effects, judging by the method that reflection has
 * found. A method that returns nothing has side effects. The accessor of a field has none, whatever
 * its name. For any other method of a server, the name decides ({@link MethodNames}).
 *
 * <p>The rules for JDK types also apply to a server's class that extends or implements them. If any
 * JDK type declares the method, {@link JdkReaders} has to allow it for one of these types: {@code
 * start()} of a server's own thread is {@code Thread.start()}, {@code run()} of any runnable class
 * is {@code Runnable.run()}.
 */
final class PureCalls {

  private PureCalls() {}

  /**
   * Returns whether a class belongs to the JDK. A proxy does not, since it has a server's methods.
   */
  static boolean isJdk(Class<?> type) {
    if (Proxy.isProxyClass(type)) {
      return false;
    }
    var module = type.getModule().getName();
    return module == null
        ? type.getClassLoader() == null
        : module.startsWith("java.") || module.startsWith("jdk.");
  }

  /**
   * Refuses a method that may have side effects.
   *
   * @param receiver the class of the target object, or the class with the static method
   * @throws ReadingFailed if the method returns nothing or a resource, if it is a JDK method that
   *     is static or not on the allow-list, if its name is that of an action and it is no field's
   *     accessor, or if an argument has a URL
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
    // A JDK method that is not allowed is refused. Any other method is allowed if its name shows no
    // side effect, or if it is a field's accessor.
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
