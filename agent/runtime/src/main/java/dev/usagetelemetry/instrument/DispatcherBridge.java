package dev.usagetelemetry.instrument;

import dev.usagetelemetry.model.Hook;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandles;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Defines the dispatcher, the class in {@code java.lang} that instrumented code calls, and handles
 * its calls.
 *
 * <p>It opens {@code java.lang} to the agent and uses a private lookup, since a jar on the boot
 * path would make the JVM discard archived classes and print a warning.
 */
// The inherited andThen methods are ambiguous for a lambda, but nobody calls them.
@SuppressWarnings("overloads")
public final class DispatcherBridge
    implements Function<Hook, Integer>, BiConsumer<Integer, Object[]>, Consumer<String> {

  static final String CLASS_NAME = "java.lang.UsageTelemetryDispatcher";
  static final String INTERNAL_NAME = "java/lang/UsageTelemetryDispatcher";

  /**
   * The name of an unbranded agent jar's dispatcher (the class that instrumented code calls) if a
   * vendor's jar may need the usual name. It has the same length, so that it can replace that name
   * in the class file.
   */
  static final String FALLBACK_CLASS_NAME = "java.lang.UsageTelemetryOfPlainJar";

  private static final String CLASS_FILE = "/" + INTERNAL_NAME + ".classdata";

  /** The handler of each hook, indexed by the number that instrumented code passes. */
  private final List<Signal> signals = new CopyOnWriteArrayList<>();

  private final SignalReceiver receiver;

  /**
   * Passes a new array of counters to the class in {@code java.lang} that instrumented code calls.
   */
  private final Consumer<BiConsumer<?, ?>[]> dispatcher;

  /** The counter of each counting hook, indexed by the hook's number. */
  private BiConsumer<?, ?>[] counters = new BiConsumer<?, ?>[0];

  private DispatcherBridge(SignalReceiver receiver, Consumer<BiConsumer<?, ?>[]> dispatcher) {
    this.dispatcher = dispatcher;
    this.receiver = receiver;
  }

  /**
   * Defines the dispatcher (the class in {@code java.lang} that instrumented code calls) and
   * returns a bridge that is connected to it.
   *
   * @param className {@link #CLASS_NAME} or {@link #FALLBACK_CLASS_NAME}
   */
  static DispatcherBridge open(
      String className, Instrumentation instrumentation, SignalReceiver receiver)
      throws ReflectiveOperationException, IOException {
    // JvmClasses.isInitialized needs the second package.
    Modules.openPackages(
        instrumentation, Object.class.getModule(), "java.lang", "jdk.internal.misc");
    var inJavaLang = MethodHandles.privateLookupIn(Object.class, MethodHandles.lookup());
    var dispatcher =
        inJavaLang.defineClass(
            className.equals(CLASS_NAME) ? classFile() : renamed(classFile(), className));
    return connect(dispatcher, receiver);
  }

  @SuppressWarnings("unchecked")
  private static DispatcherBridge connect(Class<?> type, SignalReceiver receiver)
      throws ReflectiveOperationException {
    var constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    var dispatcher = constructor.newInstance();
    var bridge = new DispatcherBridge(receiver, (Consumer<BiConsumer<?, ?>[]>) dispatcher);
    ((BiConsumer<Object, Object>) dispatcher).accept(bridge, bridge);
    return bridge;
  }

  private static byte[] classFile() throws IOException {
    try (var in = DispatcherBridge.class.getResourceAsStream(CLASS_FILE)) {
      if (in == null) {
        throw new IOException("the dispatcher is not in the jar");
      }
      return in.readAllBytes();
    }
  }

  private static byte[] renamed(byte[] classFile, String className) {
    return new String(classFile, StandardCharsets.ISO_8859_1)
        .replace(INTERNAL_NAME, className.replace('.', '/'))
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  static boolean isDefined(String className) {
    try {
      Class.forName(className, false, null);
      return true;
    } catch (ClassNotFoundException notDefined) {
      return false;
    }
  }

  /**
   * Returns the number that identifies this hook in instrumented code, and assigns it on first use.
   */
  @Override
  public Integer apply(Hook hook) {
    for (var number = 0; number < signals.size(); number++) {
      if (signals.get(number).isOf(hook)) {
        return number;
      }
    }
    signals.add(new Signal(hook, receiver));
    if (hook.counts()) {
      counters = Arrays.copyOf(counters, signals.size());
      counters[signals.size() - 1] = receiver.counterOf(hook);
      dispatcher.accept(counters);
    }
    return signals.size() - 1;
  }

  /**
   * Fires the hook with this number, on the host application's thread that has reached it.
   *
   * @param values the instrumented class, the captured value and, if the hook has a condition, the
   *     tested value
   */
  @Override
  public void accept(Integer hook, @Nullable Object[] values) {
    var signal = signals.get(hook);
    var host = (Class<?>) values[0];
    if (values.length == 2) {
      signal.fire(host, values[1]);
    } else {
      signal.fireIf(host, values[1], values[2]);
    }
  }

  /** Answers a question of the command line, on the JVM thread that handles the attach. */
  @Override
  public void accept(String question) {
    Privileged.perform(() -> receiver.answer(question));
  }
}
