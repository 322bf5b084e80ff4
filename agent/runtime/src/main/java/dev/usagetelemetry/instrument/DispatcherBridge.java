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
 * Defines the dispatcher, the class in {@code java.lang} that instrumented code calls with a hook's
 * number, and handles its calls.
 *
 * <p>It opens {@code java.lang} to the agent alone and defines the class with a private lookup.
 * This needs no jar on the boot path, which would discard archived classes and print a line.
 */
public final class DispatcherBridge
    implements Function<Hook, Integer>, BiConsumer<Integer, Object[]>, Consumer<String> {

  static final String CLASS_NAME = "java.lang.UsageTelemetryDispatcher";
  static final String INTERNAL_NAME = "java/lang/UsageTelemetryDispatcher";

  /**
   * The name that an unbranded agent jar gives its dispatcher (the class that instrumented code
   * calls) if a vendor's branded jar may need the usual name. Both names have the same length, so
   * that one can replace the other in the class file.
   */
  static final String FALLBACK_CLASS_NAME = "java.lang.UsageTelemetryOfPlainJar";

  private static final String CLASS_FILE = "/" + INTERNAL_NAME + ".classdata";

  /** The handler of each woven hook, indexed by the hook's number. */
  private final List<Signal> signals = new CopyOnWriteArrayList<>();

  private final SignalReceiver receiver;

  /**
   * Passes a new array of counters to the dispatcher, the class in {@code java.lang} that
   * instrumented code calls.
   */
  private final Consumer<BiConsumer<?, ?>[]> dispatcher;

  /** The counter of each hook, indexed by the hook's number; null for hooks that do not count. */
  private BiConsumer<?, ?>[] counters = new BiConsumer<?, ?>[0];

  private DispatcherBridge(SignalReceiver receiver, Consumer<BiConsumer<?, ?>[]> dispatcher) {
    this.dispatcher = dispatcher;
    this.receiver = receiver;
  }

  /**
   * Defines the dispatcher.
   *
   * @param className {@link #CLASS_NAME} or {@link #FALLBACK_CLASS_NAME}
   * @throws ReflectiveOperationException or IOException when the class cannot be defined
   */
  static DispatcherBridge open(
      String className, Instrumentation instrumentation, SignalReceiver receiver)
      throws ReflectiveOperationException, IOException {
    Modules.open(instrumentation, Object.class);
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
   * Returns the number that identifies this hook in woven code, and registers the hook on first
   * use. The number never changes.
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
   * Called by the dispatcher, on the thread of the host that has reached a hook.
   *
   * @param values the woven class and the captured value; also the tested value if the hook has a
   *     condition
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

  /**
   * Answers a question of the command line. Called by the dispatcher, on the JVM thread that
   * handles an attach.
   */
  @Override
  public void accept(String question) {
    Privileged.perform(() -> receiver.answer(question));
  }
}
