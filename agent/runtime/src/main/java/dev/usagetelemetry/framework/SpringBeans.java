package dev.usagetelemetry.framework;

import dev.usagetelemetry.reflect.Members;
import dev.usagetelemetry.reflect.ReadingFailed;
import dev.usagetelemetry.reflect.Types;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Answers a profile's calls of {@code getBean} and its relatives from the singletons that exist.
 * Spring's own methods would create a lazy, prototype or scoped bean on the agent's thread.
 */
public final class SpringBeans {

  private static final String BEAN_FACTORY = "org.springframework.beans.factory.BeanFactory";
  private static final String FACTORY_BEAN = "org.springframework.beans.factory.FactoryBean";
  private static final String SCOPED_PROXY = "org.springframework.aop.scope.ScopedProxyFactoryBean";
  private static final String NULL_BEAN = "org.springframework.beans.factory.support.NullBean";

  /** The base classes of Spring's factory beans that make their object during the start. */
  private static final List<String> EAGER_FACTORIES =
      List.of(
          "org.springframework.beans.factory.config.AbstractFactoryBean",
          "org.springframework.beans.factory.config.PropertiesFactoryBean",
          "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean",
          "org.springframework.scheduling.concurrent.ExecutorConfigurationSupport",
          "org.springframework.scheduling.quartz.SchedulerFactoryBean");

  /** Before a bean's name, this asks for its factory bean instead of what that factory makes. */
  private static final String FACTORY_PREFIX = "&";

  private static final Set<String> CREATING_METHODS =
      Set.of("getBean", "getBeansOfType", "getBeansWithAnnotation", "getBeanProvider");

  private final Object factory;
  private final Members members;

  /** Creates the reader of an application context or of a bean factory. */
  public SpringBeans(Object container, Members members) {
    var ofContext = members.call(container, "getBeanFactory");
    this.factory = ofContext == null ? container : ofContext;
    this.members = members;
  }

  public static boolean mayCreateBean(Object target, String method) {
    return CREATING_METHODS.contains(method) && Types.isInstance(target, BEAN_FACTORY);
  }

  /** Returns what the method would return, or null if it would have to create a bean for that. */
  public @Nullable Object read(String method, @Nullable Object[] arguments) {
    var first = arguments.length == 0 ? null : arguments[0];
    if (method.equals("getBean") && first instanceof String name) {
      var bean = named(name);
      var isOfWantedType =
          arguments.length == 1 || (arguments[1] instanceof Class<?> type && type.isInstance(bean));
      return isOfWantedType ? bean : null;
    }
    if (!(first instanceof Class<?> type)) {
      return null;
    }
    return switch (method) {
      case "getBean" -> ofType(type);
      case "getBeansOfType" ->
          all(namesOf(type, arguments.length == 1 || Boolean.TRUE.equals(arguments[1])));
      case "getBeansWithAnnotation" -> all(texts(call("getBeanNamesForAnnotation", type)));
      default -> allExist(type) ? members.read(factory, method, arguments) : null;
    };
  }

  private @Nullable Object named(String given) {
    var wantsFactory = given.startsWith(FACTORY_PREFIX);
    var name = call("canonicalName", wantsFactory ? given.substring(1) : given);
    if (!is("containsSingleton", name)) {
      var parent = is("containsBeanDefinition", name) ? null : parent();
      return parent == null ? null : parent.named(given);
    }
    var bean = call("getSingleton", name);
    if (bean != null && !wantsFactory && Types.isInstance(bean, SCOPED_PROXY)) {
      // The proxy exists from the start, but each call of it would create a missing target.
      var target = members.field(bean, "targetBeanName");
      return is("containsSingleton", target) ? members.call(bean, "getObject") : null;
    } else if (bean != null && !wantsFactory && Types.isInstance(bean, FACTORY_BEAN)) {
      var made = call("getCachedObjectForFactoryBean", name);
      bean = made == null && isEager(bean) ? members.call(bean, "getObject") : made;
    }
    return isNullBean(bean) ? null : bean;
  }

  /** Returns whether a factory bean has made its one object already, though nobody has asked. */
  private boolean isEager(Object factoryBean) {
    return EAGER_FACTORIES.stream().anyMatch(type -> Types.isInstance(factoryBean, type))
        && Boolean.TRUE.equals(members.call(factoryBean, "isSingleton"));
  }

  private @Nullable Object ofType(Class<?> type) {
    var names = namesOf(type, true);
    if (names.isEmpty()) {
      var parent = parent();
      return parent == null ? null : parent.ofType(type);
    }
    var injectable = names.stream().filter(this::isAutowireCandidate).toList();
    var candidates = injectable.isEmpty() ? names : injectable;
    var chosen = candidates.size() == 1 ? candidates.get(0) : choose(candidates, type);
    return chosen instanceof String name ? named(name) : null;
  }

  /** Lets Spring's own methods choose among several beans, since the rules differ by version. */
  private @Nullable Object choose(List<String> names, Class<?> type) {
    var candidates = new LinkedHashMap<String, @Nullable Object>();
    for (var name : names) {
      var bean = named(name);
      candidates.put(name, bean == null ? call("getType", name, false) : bean);
    }
    var chosen = call("determinePrimaryCandidate", candidates, type);
    if (chosen == null) {
      chosen = call("determineHighestPriorityCandidate", candidates, type);
    }
    return chosen == null ? call("determineDefaultCandidate", candidates) : chosen;
  }

  private boolean isAutowireCandidate(String name) {
    var definition = is("containsBeanDefinition", name) ? call("getBeanDefinition", name) : null;
    return definition == null
        || Boolean.TRUE.equals(members.call(definition, "isAutowireCandidate"));
  }

  /** Returns the beans by name; null unless all exist, since a part would give a wrong count. */
  private @Nullable Map<String, Object> all(List<String> names) {
    var beans = new LinkedHashMap<String, Object>();
    for (var name : names) {
      var bean = named(name);
      if (bean != null) {
        beans.put(name, bean);
      } else if (!isNullBean(call("getSingleton", name))) {
        return null;
      }
    }
    return beans;
  }

  /** Returns whether this is Spring's stand-in for the null that a bean's method has returned. */
  private static boolean isNullBean(@Nullable Object bean) {
    return bean != null && Types.isInstance(bean, NULL_BEAN);
  }

  private boolean allExist(Class<?> type) {
    var parent = parent();
    return all(namesOf(type, true)) != null && (parent == null || parent.allExist(type));
  }

  private List<String> namesOf(Class<?> type, boolean includeNonSingletons) {
    var allowEagerInit = false;
    return texts(call("getBeanNamesForType", type, includeNonSingletons, allowEagerInit));
  }

  private static List<String> texts(@Nullable Object names) {
    if (names instanceof String[] array) {
      return List.of(array);
    }
    throw new ReadingFailed("is not called: it might create a bean");
  }

  private @Nullable SpringBeans parent() {
    var parent = call("getParentBeanFactory");
    return parent == null ? null : new SpringBeans(parent, members);
  }

  private boolean is(String method, @Nullable Object name) {
    return Boolean.TRUE.equals(call(method, name));
  }

  private @Nullable Object call(String method, @Nullable Object... arguments) {
    return members.call(factory, method, arguments);
  }
}
