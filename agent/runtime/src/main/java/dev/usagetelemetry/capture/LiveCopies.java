package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.reflect.EndedLoaders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The copies of a product that count at this moment. Age decides nothing, since the newest war may
 * have failed. A {@link Copy} counts until its classes are unloaded, its own hooks signal a stop,
 * or its container ends its loader.
 */
public final class LiveCopies {
  private final CapturedObjects all;
  private final JvmClasses jvm;
  private final List<Copy> live = new ArrayList<>();
  private final List<Copy> ended = new ArrayList<>();

  public LiveCopies(CapturedObjects all, JvmClasses jvm) {
    this.all = all;
    this.jvm = jvm;
    for (var copy : all.copies.loaded()) {
      // One module may stop a server that another starts again, which only the server's run knows.
      var hasStopped = copy.hasStopped && all.copies.hasRepeatedClass();
      var hasEnded =
          hasStopped || copy.hasClosedItsServers() || EndedLoaders.includes(copy.loader());
      (hasEnded ? ended : live).add(copy);
    }
  }

  /** Returns a view of each copy of the reporting product. The modules of one server are one. */
  public List<CapturedObjects> ofProduct() {
    var isWhole = !all.copies.hasRepeatedClass() && live.size() == all.copies.everCreated();
    return isWhole ? List.of(all) : views();
  }

  /** Returns a view of each copy of a component, which two wars may start by different classes. */
  public List<CapturedObjects> ofComponent() {
    return live.stream().filter(Copy::hasStarted).count() > 1 ? views() : ofProduct();
  }

  /** Returns whether a copy runs on, although another copy may have signaled a stop. */
  public boolean isAnyOfSeveralStarted() {
    return all.copies.hasRepeatedClass() && live.stream().anyMatch(Copy::hasStarted);
  }

  /** Returns whether a copy has ended, but has left a server open, such as a listening channel. */
  public boolean hasAbandonedServer() {
    return ended.stream().anyMatch(copy -> copy.hasOpenServerIn(all));
  }

  /** Returns the loader of a copy that counts, or else the system loader. */
  public ClassLoader anyLoader() {
    return views().stream()
        .map(CapturedObjects::loader)
        .filter(Objects::nonNull)
        .findAny()
        .orElseGet(ClassLoader::getSystemClassLoader);
  }

  /** A product can span loaders, so each copy borrows what it lacks from the others that count. */
  private List<CapturedObjects> views() {
    var shared = all.sets();
    live.forEach(copy -> shared.putAll(copy.captures));
    var mainName = all.host.firstPresent();
    var mains =
        mainName == null
            ? new Class<?>[0]
            : Stream.of(jvm.loaded())
                .filter(type -> type.getName().equals(mainName))
                .toArray(Class<?>[]::new);
    var anyHost =
        live.stream()
            .map(copy -> hostOf(copy, mains))
            .filter(Objects::nonNull)
            .findAny()
            .orElse(null);
    var views = new ArrayList<CapturedObjects>();
    for (var copy : live) {
      // The copies of a framework that never starts are separate applications.
      var captures = new HashMap<>(all.run().hasEverStarted() ? shared : copy.captures);
      captures.putAll(copy.captures);
      // WildFly's loaders have no parents, so a shared module's copy may have a war's object.
      captures.values().removeIf(capture -> isOfEndedLoader(capture.peek()));
      var host = hostOf(copy, mains);
      views.add(new CapturedObjects(all, host == null ? anyHost : host, captures));
    }
    return views;
  }

  private static boolean isOfEndedLoader(@Nullable Object object) {
    return object != null && EndedLoaders.includes(object.getClass().getClassLoader());
  }

  /**
   * Returns the class that stands for a copy's server; null if the copy is only a part of one.
   *
   * @param mains the loaded copies of the class that stands for a short profile's product
   */
  private @Nullable Class<?> hostOf(Copy copy, Class<?>[] mains) {
    if (mains.length > 0) {
      return jvm.find(mains, mains[0].getName(), copy.loader());
    }
    // A later release may lack that class, and then has its own first class.
    var isRenamed = all.host.firstPresent() != null && copy.loader() == all.loader();
    return copy.hasStarted() || isRenamed || !all.run().hasEverStarted() ? copy.host.get() : null;
  }
}
