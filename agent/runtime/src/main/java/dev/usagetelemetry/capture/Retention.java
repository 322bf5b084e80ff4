package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.JvmClasses;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps captured objects from being garbage collected while their server runs, since many programs
 * drop their server's object and its settings once its threads run (contributing/decisions/0043).
 *
 * <p>Each profile has its own {@link HeldCaptures}. They share what is known about the class
 * loaders of this JVM. The server's threads call this class.
 */
public final class Retention {

  private final JvmClasses jvm;
  private final CustomLoaders loaders;
  private final Map<String, HeldCaptures> byProfile = new ConcurrentHashMap<>();

  public Retention(JvmClasses jvm) {
    this.jvm = jvm;
    this.loaders = new CustomLoaders(jvm);
  }

  /**
   * Holds the object that a hook has just stored in {@code objects}, unless that could leak a class
   * loader. Call this on the thread on which the hook has fired.
   */
  public void keep(CapturedObjects objects, Hook hook, Class<?> woven, Object taken) {
    var held = objects.run().holder();
    if (held == null) {
      var fresh = new HeldCaptures(objects, loaders, jvm);
      var other = byProfile.putIfAbsent(hook.profile(), fresh);
      held = other == null ? fresh : other;
      objects.run().setHolder(held);
    }
    held.keep(hook, woven, taken);
  }

  /**
   * Notes the loader of each class that the JVM loads. A new loader may be an application's, so the
   * objects that could keep it alive are released. This needs no permission of a SecurityManager.
   */
  public void noteClassLoader(ClassLoader loader) {
    if (loaders.add(loader)) {
      for (var held : byProfile.values()) {
        held.releaseAllButServers();
      }
    }
  }

  /**
   * Forces a garbage collection that takes none of the held objects. Shenandoah would otherwise
   * clear all soft references.
   */
  public void collectOtherGarbage() {
    var pins = new ArrayList<@Nullable Object>();
    for (var held : byProfile.values()) {
      held.addPinsTo(pins);
    }
    System.gc();
    // Use the list after the collection, so that it is reachable until then.
    pins.clear();
  }
}
