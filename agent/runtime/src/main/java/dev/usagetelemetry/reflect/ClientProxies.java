package dev.usagetelemetry.reflect;

import static dev.usagetelemetry.reflect.Reflected.call;
import static dev.usagetelemetry.reflect.Reflected.field;
import static dev.usagetelemetry.reflect.Reflected.get;

import java.util.List;

/**
 * Finds the bean behind the client proxy of a CDI container. Any call of the proxy would create a
 * missing bean, whereas CDI's {@code Context.get(Contextual)} returns only a bean that exists.
 */
final class ClientProxies {

  static final String OF_QUARKUS = "io.quarkus.arc.ClientProxy";
  static final String OF_WELD = "WeldClientProxy";
  static final String OF_OPEN_WEB_BEANS = "org.apache.webbeans.proxy.OwbNormalScopeProxy";

  private ClientProxies() {}

  static boolean includes(Class<?> type) {
    return Types.hasNameWith(type, List.of(OF_QUARKUS, OF_WELD, OF_OPEN_WEB_BEANS));
  }

  static Object beanOf(Object proxy) {
    Object instance;
    try {
      if (Types.isInstance(proxy, OF_QUARKUS)) {
        // Only the proxy of an application-scoped bean has the field "context".
        instance = call(field(proxy, "context"), "get", get(proxy, "arc_bean"));
      } else {
        var isOfWeld = Types.hasNameWith(proxy.getClass(), List.of(OF_WELD));
        // Before Weld 3.1, that method had no prefix.
        var handler = Reflected.has(proxy, "weld_getHandler", 0) ? "weld_getHandler" : "getHandler";
        var source =
            isOfWeld
                ? field(get(proxy, handler), "beanInstance")
                : field(proxy, "owbContextualInstanceProvider");
        var bean = field(source, "bean");
        var manager = field(source, isOfWeld ? "manager" : "beanManager");
        var context = call(manager, "getContext", get(bean, "getScope"));
        instance = context == null ? null : call(context, "get", bean);
      }
    } catch (ReflectiveOperationException | LinkageError inactiveScope) {
      throw ReadingFailed.withheld("needs a bean whose scope the agent cannot see");
    }
    if (instance == null) {
      throw ReadingFailed.uncreatedBean();
    }
    return instance;
  }
}
