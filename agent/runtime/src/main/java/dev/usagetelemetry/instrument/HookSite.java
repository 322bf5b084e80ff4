package dev.usagetelemetry.instrument;

import dev.usagetelemetry.model.Hook;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks whether a hook could be placed in a class, without loading the class. */
public final class HookSite {

  private HookSite() {}

  /**
   * Returns whether the hook can be placed in its class, by instrumenting the class file as a
   * trial.
   *
   * @param loader the server's class loader; null for the boot loader
   */
  public static boolean exists(Hook hook, @Nullable ClassLoader loader) {
    var file = hook.className().replace('.', '/') + ".class";
    var from = loader == null ? ClassLoader.getSystemClassLoader() : loader;
    try (var in = from.getResourceAsStream(file)) {
      return in != null && isIn(in.readAllBytes(), hook);
    } catch (IOException unreadable) {
      return false;
    }
  }

  public static boolean isIn(byte[] classFile, Hook hook) {
    var weaver = new Weaver(DispatcherBridge.INTERNAL_NAME, any -> 0, new SignalReceiver() {});
    return weaver.weave(classFile, List.of(hook)) != null;
  }
}
