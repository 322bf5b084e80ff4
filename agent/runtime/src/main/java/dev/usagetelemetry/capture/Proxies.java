package dev.usagetelemetry.capture;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;

/**
 * Refuses to read a proxy as if it were its target object. Spring, Quarkus, Hibernate and others
 * generate a subclass whose methods forward to the target, and whose inherited fields do not have
 * the target's values.
 *
 * <p>Every generated subclass counts as a proxy, unless its library marks it as the real object.
 * The agent does not look for the target: getting it may create a bean or query a database.
 */
final class Proxies {

  private static final List<String> PROXY_INTERFACES =
      List.of(
          "org.springframework.aop.SpringProxy",
          "org.hibernate.proxy.HibernateProxy",
          "io.quarkus.arc.ClientProxy",
          "io.micronaut.aop.InterceptedProxy");

  /**
   * Parts of type names which show that a generated subclass is the real object, and no forwarding
   * proxy.
   */
  private static final List<String> REAL_OBJECT_MARKERS =
      List.of(
          "ConfigurationClassEnhancer$EnhancedConfiguration",
          "io.quarkus.arc.Subclass",
          "io.micronaut.aop.Intercepted",
          "$$EnhancerByGuice$$",
          "$$_WeldSubclass");

  /**
   * Caches whether a class is a proxy, since finding out may search a class path. The cache keeps
   * no class alive.
   */
  private static final ClassValue<Boolean> IS_PROXY =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return isProxy(type);
        }
      };

  private Proxies() {}

  /**
   * Refuses a field that a proxy has inherited, since it does not hold the target's value.
   *
   * @param type the class of the object
   */
  static void requireOwn(Field field, Class<?> type) {
    if (field.getDeclaringClass() != type) {
      requireNoProxy(type);
    }
  }

  /**
   * Fails if the class is a proxy. A field that a proxy lacks must not count as absent, since its
   * target may have it.
   */
  static void requireNoProxy(Class<?> type) {
    if (IS_PROXY.get(type)) {
      throw new ReadingFailed("is a field of a proxy: call a getter instead");
    }
  }

  /**
   * Refuses a method that a proxy does not forward, such as a final or a private method.
   *
   * @param type the class of the object
   */
  static void requireForwarded(Method method, Class<?> type) {
    for (var at = type; at != null && !PureCalls.isJdk(at); at = at.getSuperclass()) {
      if (declares(at, method)) {
        if (at != type && IS_PROXY.get(type)) {
          throw new ReadingFailed("is a method that a proxy does not forward");
        }
        return;
      }
    }
  }

  private static boolean declares(Class<?> type, Method method) {
    try {
      return type == method.getDeclaringClass()
          || type.getDeclaredMethod(method.getName(), method.getParameterTypes()) != null;
    } catch (NoSuchMethodException | LinkageError notHere) {
      return false;
    }
  }

  private static boolean isProxy(Class<?> type) {
    var isItself = false;
    for (var each : Types.of(type)) {
      if (PROXY_INTERFACES.contains(each.getName())) {
        return true;
      }
      for (var mark : REAL_OBJECT_MARKERS) {
        isItself |= each.getName().contains(mark);
      }
    }
    return Proxy.isProxyClass(type) || (!isItself && isGenerated(type));
  }

  /**
   * Returns whether a class looks like a generated subclass of a non-JDK class: it is synthetic, or
   * named after its superclass. Reads no file.
   */
  static boolean looksGenerated(Class<?> type) {
    var parent = type.getSuperclass();
    return parent != null
        && !PureCalls.isJdk(parent)
        && (type.isSynthetic() || isNamedAfter(parent, type));
  }

  /**
   * Returns whether a subclass was generated: at run time, so that it has no class file, or by a
   * build that marks it as synthetic or names it after its superclass.
   */
  private static boolean isGenerated(Class<?> type) {
    var parent = type.getSuperclass();
    return looksGenerated(type)
        || (parent != null
            && !PureCalls.isJdk(parent)
            && !hasClassFile(type)
            && (hasClassFile(parent) || isGenerated(parent)));
  }

  /**
   * Returns whether a class's name is its superclass's name plus a generated suffix. A nested class
   * does not count, and neither does a Scala companion object, whose name ends with {@code $}.
   */
  private static boolean isNamedAfter(Class<?> parent, Class<?> type) {
    var name = type.getName();
    try {
      return (name.startsWith(parent.getName() + "$") || name.startsWith(parent.getName() + "_$"))
          && !name.endsWith("$")
          && type.getEnclosingClass() == null;
    } catch (LinkageError nestedInAMissingClass) {
      return false;
    }
  }

  /**
   * Returns whether a class's loader has a class file for it; always false for a JDK class. Some
   * loaders expose no class files at all, so a missing file shows that a class was generated only
   * if its superclass has one.
   */
  private static boolean hasClassFile(Class<?> type) {
    return !PureCalls.isJdk(type)
        && type.getResource("/" + type.getName().replace('.', '/') + ".class") != null;
  }
}
