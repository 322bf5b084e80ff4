package dev.usagetelemetry.instrument;

import dev.usagetelemetry.entry.AwakeAgent;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the {@link Watcher} in a copy of the agent whose arguments are invalid. That copy stays
 * off and keeps every other copy in this JVM off, since the mistyped argument may have been an
 * opt-out. It instruments nothing.
 *
 * <p>When the server loads a hooked class, this transformer defines the dispatcher class in {@code
 * java.lang}, which tells other copies that one is already active. It gets there first, since the
 * JVM calls transformers that cannot retransform before those that can. A copy that was active
 * earlier, or that knows a server which this copy does not, reads the arguments of all copies
 * before it sends, and so sends nothing ({@code settings.Statements}).
 */
public final class DisabledWatcher implements AwakeAgent {

  private final HookIndex index;
  private final Instrumentation instrumentation;
  private final ClassFileTransformer registered;
  private boolean marked;

  /**
   * Creates the transformer for a copy of the agent that stays off.
   *
   * @param registered the transformer that the JVM calls, which passes classes on to this object
   */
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
   * Does nothing: this copy's invalid arguments must keep a vendor's branded copy of the agent off
   * too.
   */
  @Override
  public void giveWay() {}

  @Override
  public String dispatcherName() {
    return DispatcherBridge.CLASS_NAME;
  }

  /**
   * Returns true only for the first call, since the same class may reach this object through two
   * registered transformers.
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
