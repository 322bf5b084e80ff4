package dev.usagetelemetry.reflect;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;

/**
 * Refuses to read a proxy as if it were its target. Spring, Quarkus, Hibernate and others generate
 * a subclass whose methods forward to the target, and whose inherited fields lack the target's
 * values.
 *
 * <p>A generated subclass counts as a proxy unless its library marks it as the real object. The
 * target is not looked up, since that may create a bean or query a database. Only {@link
 * ClientProxies} has a safe way.
 */
public final class Proxies {

  /** Parts of the type names with which libraries mark their forwarding proxies. */
  private static final List<String> PROXY_MARKERS =
      List.of(
          "org.springframework.aop.SpringProxy",
          "org.hibernate.proxy.HibernateProxy",
          ClientProxies.OF_QUARKUS,
          ClientProxies.OF_WELD,
          ClientProxies.OF_OPEN_WEB_BEANS,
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

  private static final ClassValue<Boolean> IS_MARKED =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return Types.hasNameWith(type, PROXY_MARKERS);
        }
      };

  private Proxies() {}

  /** Returns whether a library has marked this object as a proxy. Reads no file. */
  public static boolean isMarked(Object object) {
    return IS_MARKED.get(object.getClass());
  }

  public static boolean includes(Object object) {
    return IS_PROXY.get(object.getClass());
  }

  /**
   * Throws if {@code type}, an object's class, is a proxy that has inherited the field, which then
   * does not hold the target's value.
   */
  static void requireOwn(Field field, Class<?> type) {
    if (field.getDeclaringClass() != type) {
      requireNoProxy(type);
    }
  }

  /**
   * Throws if the class is a proxy: a field that a proxy lacks must not count as absent, since its
   * target may have it.
   */
  static void requireNoProxy(Class<?> type) {
    if (IS_PROXY.get(type)) {
      throw new ReadingFailed("is a field of a proxy: call a getter instead");
    }
  }

  /**
   * Throws if {@code type}, an object's class, is a proxy that does not override this method of a
   * server's class, such as a final or private method, and so cannot forward it to its target.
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
    return IS_MARKED.get(type)
        || Proxy.isProxyClass(type)
        || (!Types.hasNameWith(type, REAL_OBJECT_MARKERS) && isGenerated(type));
  }

  /**
   * Returns whether a class looks like a generated subclass of a non-JDK class: it is synthetic, or
   * named after its superclass. Reads no file.
   */
  public static boolean looksGenerated(Class<?> type) {
    var parent = type.getSuperclass();
    return parent != null
        && !PureCalls.isJdk(parent)
        && (type.isSynthetic() || isNamedAfter(parent, type));
  }

  /**
   * Returns whether a subclass of a non-JDK class seems generated: it is synthetic, is named after
   * its superclass, or lacks a class file although its superclass has one or is generated too.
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
   * Returns whether a class's loader has a class file for it; always false for a JDK class. False
   * does not prove that the class was generated, since some loaders expose no class files.
   */
  private static boolean hasClassFile(Class<?> type) {
    return !PureCalls.isJdk(type)
        && !EndedLoaders.includes(type.getClassLoader())
        && type.getResource("/" + type.getName().replace('.', '/') + ".class") != null;
  }
}
