package dev.usagetelemetry.start;

import dev.usagetelemetry.count.CountingHook;
import dev.usagetelemetry.instrument.Modules;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.recognize.Server;
import java.lang.instrument.Instrumentation;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Connects a hook that counts calls with the state of its server. It avoids lambdas, since it runs
 * while the JVM loads a server's class, maybe during the start.
 */
final class CounterWiring implements Predicate<Hook>, Consumer<Class<?>> {

  private final Server server;
  private final Instrumentation instrumentation;

  private CounterWiring(Server server, Instrumentation instrumentation) {
    this.server = server;
    this.instrumentation = instrumentation;
  }

  static BiConsumer<@Nullable Object, @Nullable Object> of(
      Hook hook, Server server, Instrumentation instrumentation) {
    var wiring = new CounterWiring(server, instrumentation);
    return new CountingHook(hook, server.counters(), server.captured(), wiring, wiring);
  }

  /**
   * Returns whether the hook may count calls yet: false while another hook that must fire first has
   * not fired.
   */
  @Override
  public boolean test(Hook hook) {
    return server.isDue(hook);
  }

  /**
   * Opens a class's package to the agent, so that a hook can read the class's fields by reflection.
   */
  @Override
  public void accept(Class<?> type) {
    Modules.open(instrumentation, type);
  }
}
