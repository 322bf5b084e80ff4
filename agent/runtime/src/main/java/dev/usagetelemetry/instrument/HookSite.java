package dev.usagetelemetry.instrument;

import dev.usagetelemetry.model.Hook;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells whether a class that the server has not loaded yet would get a hook. */
public final class HookSite {

  private HookSite() {}

  /**
   * Weaves the class file for a trial, and loads nothing.
   *
   * @param loader of the server; null for the boot loader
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

  /** The same for a class file that was found elsewhere. */
  public static boolean isIn(byte[] classFile, Hook hook) {
    var weaver = new Weaver(DispatcherBridge.INTERNAL_NAME, any -> 0, new SignalReceiver() {});
    return weaver.weave(classFile, List.of(hook)) != null;
  }
}
