package dev.usagetelemetry.entry;

import java.lang.instrument.Instrumentation;
import java.security.AccessController;
import java.security.PrivilegedExceptionAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Loads and starts the main part of the agent. Runs privileged, since it is called during class
 * loading, with the host application's code on the stack.
 */
final class Awakening implements PrivilegedExceptionAction<AwakeAgent> {

  private static final String START = "dev.usagetelemetry.start.Start";

  private final Dormant dormant;
  private final IsolatedLoader loader;
  private final String arguments;
  private final List<String> allArguments;
  private final Map<String, String> properties;
  private final Instrumentation instrumentation;

  Awakening(
      Dormant dormant,
      IsolatedLoader loader,
      String arguments,
      List<String> allArguments,
      Map<String, String> properties,
      Instrumentation instrumentation) {
    this.dormant = dormant;
    this.loader = loader;
    this.arguments = arguments;
    this.allArguments = allArguments;
    this.properties = properties;
    this.instrumentation = instrumentation;
  }

  /**
   * Starts the agent and returns it; null if it stays off. Prints any failure instead of throwing
   * it.
   */
  AwakeAgent start() {
    try {
      return privileged();
    } catch (Throwable failure) {
      SteppingAside.printFailure(failure);
    }
    return null;
  }

  private AwakeAgent privileged() throws Exception {
    try {
      return AccessController.doPrivileged(this);
    } catch (NoClassDefFoundError | NoSuchMethodError gone) {
      if (!String.valueOf(gone.getMessage()).contains("AccessController")) {
        throw gone;
      }
      // A JDK without AccessController has no SecurityManager either.
      return run();
    }
  }

  /**
   * Starts the agent's main part in the isolated class loader and returns it; null if it stays off.
   * {@code start.Start} is called through JDK interfaces, since the two loaders share few other
   * types. Its constructor takes no arguments, since JDK 18 and newer generate three classes to
   * pass them by reflection.
   */
  @Override
  @SuppressWarnings("unchecked") // The casts are safe: the class Start implements these types.
  public AwakeAgent run() throws Exception {
    BiFunction<Instrumentation, Object[], Optional<AwakeAgent>> start =
        (BiFunction<Instrumentation, Object[], Optional<AwakeAgent>>)
            loader.createForThisJvm(START);
    Object[] fromPremain = {
      dormant, arguments, allArguments, properties, Premain.LOADED_AT_RUN_TIME
    };
    AwakeAgent agent = start.apply(instrumentation, fromPremain).orElse(null);
    Supplier<String> whyItStaysOff = (Supplier<String>) start;
    String refusal = whyItStaysOff.get();
    if (!refusal.isEmpty()) {
      RefusalReasons.add(refusal);
    }
    return agent;
  }
}
