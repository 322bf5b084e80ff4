package dev.usagetelemetry.instrument;

import dev.usagetelemetry.entry.AwakeAgent;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.LogLine;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.PrivilegedAction;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Instruments the classes that the profiles hook, as the JVM loads them. For any other class it
 * returns null, since even unchanged bytes would keep the JVM from using its class data archive.
 *
 * <p>The first match defines the dispatcher, the class in {@code java.lang} that instrumented code
 * calls. If that fails, the watcher prints one line and removes itself. Otherwise it stays, since a
 * class that another agent retransforms would lose its hooks (contributing/decisions/0007).
 */
public final class Watcher implements AwakeAgent {

  private final HookIndex index;
  private final Instrumentation instrumentation;

  /** The transformer that the JVM calls, and that passes classes on to this one. */
  private final ClassFileTransformer registered;

  private final SignalReceiver receiver;

  /**
   * The parsed hooks, by their lines in the index, so that a class that is woven again gets the
   * same hook objects.
   */
  private final Map<String, List<Hook>> parsed = new HashMap<>(0);

  private @Nullable Weaver weaver;
  private boolean gone;
  private volatile boolean standsBy;
  private volatile String dispatcherName = DispatcherBridge.CLASS_NAME;

  public Watcher(
      HookIndex index,
      Instrumentation instrumentation,
      ClassFileTransformer registered,
      SignalReceiver receiver) {
    this.index = index;
    this.instrumentation = instrumentation;
    this.registered = registered;
    this.receiver = receiver;
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String internalName,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] classFile) {
    if (internalName == null) {
      return null;
    }
    var lines = lines(internalName);
    if (lines == null) {
      return null;
    }
    // Run privileged, since the host application's code is on the stack when it loads a class.
    return Privileged.isNeeded()
        ? Privileged.run((PrivilegedAction<byte @Nullable []>) () -> woven(lines, classFile))
        : woven(lines, classFile);
  }

  @Override
  public void noteClassLoader(ClassLoader loader) {
    try {
      receiver.loading(loader);
    } catch (Throwable failure) {
      // The class that is being loaded must still get its hooks.
      receiver.recordError("a class loader", failure);
    }
  }

  private @Nullable String lines(String internalName) {
    var lines = index.lines(internalName);
    var ofListener = index.linesOfListener(internalName);
    if (ofListener == null || !needsListeners()) {
      return lines;
    }
    return lines == null ? ofListener : lines + '\n' + ofListener;
  }

  private boolean needsListeners() {
    return Privileged.isNeeded()
        ? Privileged.run((PrivilegedAction<Boolean>) receiver::needsListeners)
        : receiver.needsListeners();
  }

  private byte @Nullable [] woven(String lines, byte[] classFile) {
    try {
      return weave(lines, classFile);
    } catch (Throwable failure) {
      leaveWith(failure);
      return null;
    }
  }

  private synchronized byte @Nullable [] weave(String lines, byte[] classFile) throws Exception {
    if (!isFirstCopy()) {
      return null;
    }
    var weaver = weaver();
    var hooks = hooks(lines);
    try {
      return weaver.weave(classFile, hooks);
    } catch (RuntimeException | LinkageError unreadableClassFile) {
      // The class file cannot be woven, for example because it is too new. The host application
      // runs the class without hooks.
      receiver.recordError("weaving", unreadableClassFile);
      receiver.woven(List.of(), hooks);
      return null;
    }
  }

  private synchronized List<Hook> hooks(String lines) {
    var known = parsed.get(lines);
    if (known == null) {
      known = HookIndex.parse(lines);
      parsed.put(lines, known);
    }
    return known;
  }

  private Weaver weaver() throws Exception {
    var ready = weaver;
    if (ready == null) {
      if (standsBy || (!receiver.isBranded() && isInPremain())) {
        dispatcherName = DispatcherBridge.FALLBACK_CLASS_NAME;
      }
      var bridge = DispatcherBridge.open(dispatcherName, instrumentation, receiver);
      ready = new Weaver(dispatcherName.replace('.', '/'), bridge, receiver);
      weaver = ready;
    }
    return ready;
  }

  private synchronized boolean isFirstCopy() {
    if (!gone && weaver == null && isDispatcherTaken()) {
      stepAside();
    }
    return !gone;
  }

  private boolean isDispatcherTaken() {
    return (!standsBy && DispatcherBridge.isDefined(DispatcherBridge.CLASS_NAME))
        || (!receiver.isBranded()
            && DispatcherBridge.isDefined(DispatcherBridge.FALLBACK_CLASS_NAME));
  }

  /**
   * Returns whether the current thread is inside a Java agent's premain, so that a vendor's branded
   * jar of this agent may still follow. Another agent, such as a metrics exporter that opens a
   * port, can start this agent that early.
   */
  private static boolean isInPremain() {
    for (var frame : new Throwable().getStackTrace()) {
      if (frame.getMethodName().equals("loadClassAndCallPremain")) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void standBy() {
    standsBy = true;
  }

  @Override
  public void giveWay() {
    receiver.giveWay();
  }

  @Override
  public String dispatcherName() {
    return dispatcherName;
  }

  @Override
  public boolean countsWorkers() {
    return receiver.countsWorkers();
  }

  @Override
  public void reportIfWorker(long startNanos) {
    Privileged.perform(() -> {
      if (receiver.isWorker() && defineDispatcher()) {
        receiver.workerRuns(startNanos);
      }
    });
  }

  /**
   * Defines the class in {@code java.lang} by which the command line and other copies find the
   * agent, for a service without a port or a preview, where no instrumentation does that. Returns
   * whether this copy of the agent stays active.
   */
  private synchronized boolean defineDispatcher() {
    try {
      if (isFirstCopy()) {
        weaver();
      }
    } catch (Throwable failure) {
      leaveWith(failure);
    }
    return !gone;
  }

  private void stepAside() {
    leave();
    var line = receiver.isAnyCopyLoadedAtRunTime() ? LogLine.LOADED_TWICE : LogLine.ATTACHED_TWICE;
    line.with().print();
  }

  private synchronized void leaveWith(Throwable failure) {
    if (!gone) {
      leave();
      receiver.recordError("the dispatcher", failure);
      LogLine.NO_DISPATCHER.withKindOf(failure).print();
    }
  }

  private void leave() {
    gone = true;
    instrumentation.removeTransformer(registered);
  }

  /**
   * Retransforms the hooked classes that were loaded before the transformer could see them: before
   * an attach, or from an AOT cache of JDK 24 and newer. It takes them one by one, since the JVM
   * would refuse a whole list because of one class.
   */
  @Override
  public void retransformLoadedClasses() {
    @Nullable Throwable refusal = null;
    for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
      if (lines(loaded.getName().replace('.', '/')) != null
          && instrumentation.isModifiableClass(loaded)) {
        try {
          instrumentation.retransformClasses(loaded);
        } catch (Exception | LinkageError refused) {
          refusal = refused;
          receiver.recordError("a class loaded early", refused);
        }
      }
    }
    if (refusal != null) {
      LogLine.EARLY_CLASS_NOT_HOOKED.withKindOf(refusal).print();
    }
  }

  @Override
  public void noteLoadedClasses() {
    for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
      var lines = lines(loaded.getName().replace('.', '/'));
      if (lines != null && defineDispatcher()) {
        receiver.leftUnchanged(loaded, hooks(lines));
      }
    }
  }
}
