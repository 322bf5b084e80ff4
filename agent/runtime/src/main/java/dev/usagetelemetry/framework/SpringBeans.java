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

  private static final String MIGHT_CREATE = "is not called: it might create a bean";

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

  /**
   * Returns what the method would return, or null if no such bean is defined.
   *
   * @throws ReadingFailed if Spring might have to create a bean for the answer
   */
  public @Nullable Object read(String method, @Nullable Object[] arguments) {
    var first = arguments.length == 0 ? null : arguments[0];
    if (method.equals("getBean") && first instanceof String name) {
      var bean = named(name);
      var isOfWantedType =
          arguments.length == 1 || (arguments[1] instanceof Class<?> type && type.isInstance(bean));
      return isOfWantedType ? bean : null;
    }
    if (!(first instanceof Class<?> type)) {
      throw ReadingFailed.withheld(MIGHT_CREATE);
    }
    return switch (method) {
      case "getBean" -> ofType(type);
      case "getBeansOfType" -> {
        if (arguments.length < 3 || Boolean.TRUE.equals(arguments[2])) {
          requireNoFactoryThatMayMake(type);
        }
        yield all(namesOf(type, arguments.length == 1 || Boolean.TRUE.equals(arguments[1])));
      }
      case "getBeansWithAnnotation" -> {
        requireDeclaredTypes();
        yield all(texts(call("getBeanNamesForAnnotation", type)));
      }
      default -> {
        for (var beans = this; beans != null; beans = beans.parent()) {
          beans.requireDeclaredTypes();
          beans.all(beans.namesOf(type, true));
        }
        yield members.read(factory, method, arguments);
      }
    };
  }

  private @Nullable Object named(String given) {
    var wantsFactory = given.startsWith(FACTORY_PREFIX);
    var name = call("canonicalName", wantsFactory ? given.substring(1) : given);
    if (!is("containsSingleton", name)) {
      requireCreated(!is("containsBeanDefinition", name));
      var parent = parent();
      return parent == null ? null : parent.named(given);
    }
    var bean = call("getSingleton", name);
    if (bean != null && !wantsFactory && Types.isInstance(bean, SCOPED_PROXY)) {
      // The proxy exists from the start, but each call of it would create a missing target.
      requireCreated(is("containsSingleton", members.field(bean, "targetBeanName")));
      return members.call(bean, "getObject");
    } else if (bean != null && !wantsFactory && Types.isInstance(bean, FACTORY_BEAN)) {
      var made = call("getCachedObjectForFactoryBean", name);
      requireCreated(made != null || isEager(bean));
      bean = made == null ? members.call(bean, "getObject") : made;
    }
    return isNullBean(bean) ? null : bean;
  }

  private static void requireCreated(boolean isCreated) {
    if (!isCreated) {
      throw ReadingFailed.uncreatedBean();
    }
  }

  /**
   * Throws if Spring might create a factory bean just to learn what it makes. Spring does so in a
   * search of all beans, unless a {@code @Bean} method declares that type.
   */
  private void requireDeclaredTypes() {
    for (var name : uncreatedFactories()) {
      var definition = call("getMergedBeanDefinition", name);
      requireCreated(
          definition != null
              && members.call(definition, "getFactoryBeanName") != null
              && declaredType(name) != Object.class);
    }
  }

  /** Throws if a search by type might miss a bean, since its factory bean does not exist yet. */
  private void requireNoFactoryThatMayMake(Class<?> type) {
    for (var name : uncreatedFactories()) {
      // The target of a scoped proxy has a definition of its own, which the search finds.
      var isProxy = declaredType(FACTORY_PREFIX + name).getName().equals(SCOPED_PROXY);
      var declared = declaredType(name);
      if (!isProxy && declared != type && declared.isAssignableFrom(type)) {
        throw ReadingFailed.withheld("may need a lazy FactoryBean that has not been created");
      }
    }
  }

  private List<String> uncreatedFactories() {
    return namesOf(Object.class, true).stream()
        .map(name -> name.startsWith(FACTORY_PREFIX) ? name.substring(1) : name)
        .filter(name -> !is("containsSingleton", name) && is("isFactoryBean", name))
        .toList();
  }

  /** Returns a bean's type as far as Spring knows it without creating anything. */
  private Class<?> declaredType(String name) {
    return call("getType", name, false) instanceof Class<?> type ? type : Object.class;
  }

  /** Returns whether a factory bean has made its one object already, though nobody has asked. */
  private boolean isEager(Object factoryBean) {
    return EAGER_FACTORIES.stream().anyMatch(type -> Types.isInstance(factoryBean, type))
        && Boolean.TRUE.equals(members.call(factoryBean, "isSingleton"));
  }

  private @Nullable Object ofType(Class<?> type) {
    var names = namesOf(type, true);
    if (names.isEmpty()) {
      requireNoFactoryThatMayMake(type);
      var parent = parent();
      return parent == null ? null : parent.ofType(type);
    }
    var injectable = names.stream().filter(this::isAutowireCandidate).toList();
    var candidates = injectable.isEmpty() ? names : injectable;
    var chosen = candidates.size() == 1 ? candidates.get(0) : choose(candidates, type);
    if (chosen instanceof String name) {
      return named(name);
    }
    throw ReadingFailed.withheld("matches several beans");
  }

  /** Lets Spring's own methods choose among several beans, since the rules differ by version. */
  private @Nullable Object choose(List<String> names, Class<?> type) {
    var candidates = new LinkedHashMap<String, @Nullable Object>();
    for (var name : names) {
      // Before Spring 5.2, a type cannot be asked for without creating a factory bean.
      var declared = call("getType", name, false);
      candidates.put(name, declared == null ? call("getSingleton", name) : declared);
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

  /** Returns the beans by name; throws unless all exist, since a part would give a wrong count. */
  private Map<String, Object> all(List<String> names) {
    var beans = new LinkedHashMap<String, Object>();
    for (var name : names) {
      var bean = named(name);
      if (bean != null) {
        beans.put(name, bean);
      }
    }
    return beans;
  }

  /** Returns whether this is Spring's stand-in for the null that a bean's method has returned. */
  private static boolean isNullBean(@Nullable Object bean) {
    return bean != null && Types.isInstance(bean, NULL_BEAN);
  }

  private List<String> namesOf(Class<?> type, boolean includeNonSingletons) {
    var allowEagerInit = false;
    return texts(call("getBeanNamesForType", type, includeNonSingletons, allowEagerInit));
  }

  private static List<String> texts(@Nullable Object names) {
    if (names instanceof String[] array) {
      return List.of(array);
    }
    throw new ReadingFailed(MIGHT_CREATE);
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
