package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.reflect.EndedLoaders;
import dev.usagetelemetry.reflect.Types;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The deployments of a product that count at this moment. Age decides nothing, since the newest war
 * may have failed. A {@link Deployment} counts until its classes are unloaded, its own hooks signal
 * a stop, or its container ends its loader.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
public final class LiveDeployments {
  private final CapturedObjects all;
  private final JvmClasses jvm;
  private final List<Deployment> live = new ArrayList<>();
  private final List<Deployment> ended = new ArrayList<>();

  public LiveDeployments(CapturedObjects all, JvmClasses jvm) {
    this.all = all;
    this.jvm = jvm;
    var loaded = all.deployments.loaded();
    for (var each : loaded) {
      // One module may stop a server that another starts again, which only the server's run knows.
      var hasStopped =
          each.hasStopped()
              && all.deployments.hasRepeatedClass()
              && loaded.stream().noneMatch(other -> isSharedWith(each, other));
      var hasEnded =
          hasStopped || hasClosedItsServers(each) || EndedLoaders.includes(each.loader());
      (hasEnded ? ended : live).add(each);
    }
  }

  /** Returns a view of each deployment of the product. A server's modules count as one. */
  public List<CapturedObjects> ofProduct() {
    var isWhole = !all.deployments.hasRepeatedClass() && ended.isEmpty() && !all.isHostClassGone();
    return isWhole ? List.of(all) : views(live);
  }

  /** Returns a view of each deployment of a component. Wars may start it by different classes. */
  public List<CapturedObjects> ofComponent() {
    return live.stream().filter(Deployment::hasStarted).count() > 1 ? views(live) : ofProduct();
  }

  /** Returns a view of each war that has stopped but is still deployed, and so can opt out. */
  public List<CapturedObjects> ofStopped() {
    var deployed = new ArrayList<Deployment>(0);
    for (var deployment : ended) {
      if (!EndedLoaders.includes(deployment.loader())) {
        deployed.add(deployment);
      }
    }
    return deployed.isEmpty() ? List.of() : views(deployed);
  }

  /** Returns whether a deployment runs on, although another deployment may have signaled a stop. */
  public boolean isAnyOfSeveralStarted() {
    return all.deployments.hasRepeatedClass() && live.stream().anyMatch(Deployment::hasStarted);
  }

  /**
   * Returns whether an ended deployment has left a server open, such as a listening channel.
   *
   * @param signalsStop whether a {@code stopping} hook is in place. Without such a hook, only a set
   *     can show that a server is still open.
   */
  public boolean hasAbandonedServer(boolean signalsStop) {
    return ended.stream().anyMatch(deployment -> hasOpenServer(deployment, signalsStop));
  }

  /** Returns the loader of a deployment that counts, or else the system loader. */
  public ClassLoader anyLoader() {
    return views(live).stream()
        .map(CapturedObjects::loader)
        .filter(Objects::nonNull)
        .findAny()
        .orElseGet(ClassLoader::getSystemClassLoader);
  }

  /** A product can span loaders, so each view takes what it lacks from the live deployments. */
  private List<CapturedObjects> views(List<Deployment> deployments) {
    var shared = all.sets();
    live.forEach(deployment -> shared.putAll(deployment.captures));
    var hosts = hosts(deployments);
    var anyHost = hosts.values().stream().findAny().orElse(null);
    var views = new ArrayList<CapturedObjects>();
    for (var deployment : deployments) {
      // The deployments of a framework that never starts are separate applications.
      var captures = new HashMap<>(all.run().hasEverStarted() ? shared : deployment.captures);
      captures.putAll(deployment.captures);
      captures.replaceAll(this::acrossModules);
      // WildFly's loaders have no parents, so a shared module's deployment may have a war's object.
      captures.values().removeIf(capture -> isOfEndedLoader(capture.peek()));
      views.add(new CapturedObjects(all, hosts.getOrDefault(deployment, anyHost), captures));
    }
    return views;
  }

  /** Returns the JVM's settled capture if only the modules of one server have filled it. */
  private Capture acrossModules(String slot, Capture own) {
    var ofJvm = all.settled(slot);
    return ofJvm == null
            || ofJvm.hasRepeatedClass()
            || ended.stream().anyMatch(deployment -> deployment.captures.containsKey(slot))
        ? own
        : ofJvm;
  }

  private static boolean isOfEndedLoader(@Nullable Object object) {
    return object != null && EndedLoaders.includes(object.getClass().getClassLoader());
  }

  /** Returns the class that stands for each deployment's server. A mere part of one has none. */
  private Map<Deployment, Class<?>> hosts(List<Deployment> deployments) {
    var main = all.host.firstPresent();
    var loaded = main == null ? new Class<?>[0] : jvm.loaded();
    var hosts = new HashMap<Deployment, Class<?>>();
    for (var deployment : deployments) {
      var hasOwn = main == null && (deployment.hasStarted() || !all.run().hasEverStarted());
      var host = main == null ? null : jvm.find(loaded, main, deployment.loader());
      // A later release of a short profile's product may begin with another class.
      if (hasOwn || (main != null && host == null && deployment.loader() == all.loader())) {
        host = deployment.host.get();
      }
      if (host != null) {
        hosts.put(deployment, host);
      }
    }
    // A launcher such as Spring Boot's devtools runs the main class again in a loader of its own.
    if (main != null && !hosts.values().stream().allMatch(LiveDeployments::isOnClassPath)) {
      hosts.values().removeIf(LiveDeployments::isOnClassPath);
    }
    return hosts;
  }

  private static boolean isOnClassPath(Class<?> type) {
    return CustomLoaders.isOfTheJvm(type.getClassLoader());
  }

  /** Returns whether a deployment has no server, and only provides classes for another's. */
  private static boolean isSharedWith(Deployment deployment, Deployment other) {
    var starter = other.host.get();
    return !deployment.hasStarted()
        && other.hasStarted()
        && starter != null
        && CustomLoaders.outlives(deployment.loader(), starter);
  }

  /** Returns whether {@code until} has taken every server out of its set. */
  private static boolean hasClosedItsServers(Deployment deployment) {
    // A server may replace the JDK's sockets, so their end is no stop.
    return deployment.hasStarted()
        && deployment.loader() != null
        && deployment.starts.stream()
            .allMatch(slot ->
                deployment.captures.get(slot) instanceof SetCapture set
                    && set.objects.wasEmptied());
  }

  /** Returns whether a deployment has started a server that may still be open. */
  private boolean hasOpenServer(Deployment deployment, boolean signalsStop) {
    for (var slot : deployment.starts) {
      var isOpen =
          deployment.captures.get(slot) instanceof SetCapture set
              ? set.objects.liveElements().stream()
                  .anyMatch(server -> all.holds(slot, server) && mayBeOpen(server))
              : signalsStop && !mayHaveStopped(deployment);
      if (isOpen) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a war, or a class that it shares with other wars, has signaled a stop. */
  private boolean mayHaveStopped(Deployment deployment) {
    return deployment.haveServersStopped()
        || live.stream()
            .anyMatch(shared -> shared.hasStopped() && isSharedWith(shared, deployment));
  }

  /**
   * Asks a channel of Netty, since the native ones have no {@code until}. Any other server might
   * block. Unlike reflection, a method handle asks the loader for no types of other methods.
   */
  private static boolean mayBeOpen(Object server) {
    try {
      return !Types.isInstance(server, "io.netty.channel.Channel")
          || (boolean)
              MethodHandles.publicLookup()
                  .findVirtual(server.getClass(), "isOpen", MethodType.methodType(boolean.class))
                  .invoke(server);
    } catch (Throwable noAnswer) {
      return true;
    }
  }
}
