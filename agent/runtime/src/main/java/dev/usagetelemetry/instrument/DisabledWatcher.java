package dev.usagetelemetry.instrument;

import dev.usagetelemetry.entry.AwakeAgent;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the {@link Watcher} in a copy of the agent whose arguments are invalid. It instruments
 * nothing and keeps all other copies off, since the mistyped argument may have been an opt-out.
 *
 * <p>When a hooked class is loaded, it defines the dispatcher class in {@code java.lang}, which
 * tells other copies that one is already active. It gets there first, since the JVM first calls the
 * transformers that cannot retransform. A copy that is active anyway finds the invalid arguments
 * before it would send ({@code settings.Statements}).
 */
public final class DisabledWatcher implements AwakeAgent {

  private final HookIndex index;
  private final Instrumentation instrumentation;

  /** The transformer that the JVM calls, and that passes classes on to this one. */
  private final ClassFileTransformer registered;

  private boolean marked;

  public DisabledWatcher(
      HookIndex index, Instrumentation instrumentation, ClassFileTransformer registered) {
    this.index = index;
    this.instrumentation = instrumentation;
    this.registered = registered;
  }

  public void register() {
    instrumentation.addTransformer(this, false);
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String internalName,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] classFile) {
    if (internalName != null && index.lines(internalName) != null) {
      try {
        Privileged.perform(this::mark);
      } catch (Throwable undefined) {
        // Ignore the failure to block other copies of the agent: this copy stays off anyway.
      }
    }
    return null;
  }

  @Override
  public void retransformLoadedClasses() {}

  @Override
  public boolean countsWorkers() {
    return false;
  }

  @Override
  public void reportIfWorker(long startNanos) {}

  @Override
  public void standBy() {}

  /**
   * Ignores the request to yield to a vendor's branded copy of the agent, since this copy's invalid
   * arguments must keep that copy off too.
   */
  @Override
  public void giveWay() {}

  @Override
  public String dispatcherName() {
    return DispatcherBridge.CLASS_NAME;
  }

  /**
   * Returns true only for the first call, so that other copies of the agent are blocked only once:
   * a class may reach this object through two registered transformers.
   */
  private synchronized boolean tryMark() {
    var first = !marked;
    marked = true;
    return first;
  }

  private void mark() {
    instrumentation.removeTransformer(this);
    instrumentation.removeTransformer(registered);
    try {
      if (tryMark() && !DispatcherBridge.isDefined(DispatcherBridge.CLASS_NAME)) {
        DispatcherBridge.open(
            DispatcherBridge.CLASS_NAME, instrumentation, new SignalReceiver() {});
      }
    } catch (Exception undefined) {
      // Ignore the failure to block other copies of the agent: this copy stays off anyway.
    }
  }
}
