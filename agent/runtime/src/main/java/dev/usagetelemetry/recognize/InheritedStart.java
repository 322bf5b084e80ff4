package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.settings.ProcessValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the products of short profiles, which have no hook for their start. Such a
 * product runs while its own code is present and its platform (a known framework or container)
 * serves. Without a platform, it runs while a port is open (contributing/decisions/0044).
 *
 * <p>The agent's thread decides on the first start, since that takes waiting. Later stops and
 * starts follow at once, on the thread of the hook that signals them.
 */
public final class InheritedStart {

  private final Profiles profiles;
  private final Map<String, Server> servers;
  private final ProcessValues process;
  private final ServingTime servingTime = new ServingTime();

  private volatile @Nullable Platforms platforms;
  private volatile boolean hasBegun;

  /** The platform that the products follow; null if they follow the open ports. */
  private @Nullable Server followed;

  public InheritedStart(Profiles profiles, Map<String, Server> servers, ProcessValues process) {
    this.profiles = profiles;
    this.servers = servers;
    this.process = process;
  }

  /**
   * Notes that a hook of any profile has fired, and returns whether that may start or stop a
   * product. Other signals cost only a few comparisons.
   */
  public boolean note(Hook hook, Server server) {
    var meaning = hook.meaning();
    if (meaning == Hook.Meaning.PRESENT && !server.isPresent()) {
      server.setPresent(true);
      return true;
    } else if (meaning == Hook.Meaning.STOPPING) {
      server.setPresent(false);
      return true;
    }
    return meaning == Hook.Meaning.STARTED
        || (hook.effect() == Hook.Effect.DROP && !server.isPresent());
  }

  /**
   * Starts the products for the first time if that is due. Only the agent's thread calls this.
   *
   * @return whether the start may become due without a further signal, so that the caller has to
   *     poll again
   */
  boolean poll(long now) throws IOException {
    if (hasBegun || !isAnyPresent() || isTool()) {
      return false;
    }
    var known = platforms == null ? new Platforms(profiles, servers) : platforms;
    platforms = known;
    var platform = known.highest();
    var serving = platform == null ? known.listener() : platform;
    var served = servingTime.check(serving, now);
    if (serving == null) {
      return false;
    } else if (served >= ServingTime.STEADY) {
      // The application serves by itself, from a method that its framework may never get back from.
      known.acceptDeclinedStarts();
    }
    if (!isDue(known, known.highest(), served)) {
      return true;
    }
    begin(serving.captured().run().startedAt());
    return false;
  }

  /**
   * Starts the products for the first time. Their objects count as late from when the platform or
   * port began to serve, since a restart has no wait, and the same objects will then be late too.
   */
  private synchronized void begin(long servingSince) {
    hasBegun = true;
    follow(null, servingSince);
  }

  /**
   * Returns whether the JVM is up, after its platform or else its port has served for this many
   * nanoseconds. A framework opens its port and starts its container before it is up itself.
   */
  private static boolean isDue(Platforms known, @Nullable Server platform, long served) {
    long wait;
    if (platform == null) {
      wait = known.isAnyExpected() ? GracePeriod.USUAL.nanos() : ServingTime.STEADY;
    } else {
      // A framework's application without a port may be a tool that is about to end.
      wait = known.listener() == null ? ServingTime.STEADY : 0;
    }
    return served >= wait
        && (served >= GracePeriod.WHILE_STARTING.nanos() || !known.isStartingAbove(platform));
  }

  /**
   * Starts or stops the products as their platform has, and returns whether any has changed. Does
   * nothing before the first start.
   *
   * @param signaling the server whose hook has fired
   */
  public synchronized boolean follow(Server signaling) {
    return follow(signaling, System.nanoTime());
  }

  private boolean follow(@Nullable Server signaling, long servingSince) {
    var known = platforms;
    if (!hasBegun || known == null) {
      return false;
    }
    var serving = serving(known);
    var hasChanged = false;
    for (var product : products()) {
      var wasRunning = product.isRunning();
      if (serving != null && product.isPresent() && !wasRunning) {
        if (product == signaling) {
          product.captured().run().expectObjectsAfterStart();
        }
        product.recordStartersOf(serving);
        product.started(System.nanoTime(), servingSince);
      } else if (wasRunning && (serving == null || !product.isPresent())) {
        product.stopping();
      }
      hasChanged |= product.isRunning() != wasRunning;
    }
    return hasChanged;
  }

  /**
   * Returns the platform or the listener that the products run on now; null if it has stopped. A
   * container does not stand in for the framework around it, which stops first.
   */
  private @Nullable Server serving(Platforms known) {
    var highest = known.highest();
    if (followed == null) {
      // A product that serves by itself does not stop with a container that it starts later.
      var listener = known.listener();
      if (highest == null || (listener != null && isAnyRunning())) {
        return listener;
      }
    } else if (highest == null || known.outranks(followed, highest)) {
      return null;
    }
    followed = highest;
    return highest;
  }

  /** Returns whether this product has started with a bare port, and not with a platform. */
  synchronized boolean followsPort(Server product) {
    return followed == null && product.isRunning() && profiles.isShort(product.profile());
  }

  private boolean isAnyRunning() {
    for (var product : products()) {
      if (product.isRunning()) {
        return true;
      }
    }
    return false;
  }

  private boolean isAnyPresent() {
    for (var product : products()) {
      if (product.isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the products of short profiles, ordered by id, so that they start in a fixed order. */
  private List<Server> products() {
    var products = new ArrayList<Server>(1);
    for (var server : new TreeMap<>(servers).values()) {
      if (profiles.isShort(server.profile())) {
        products.add(server);
      }
    }
    return products;
  }

  private boolean isTool() {
    var command = process.property("sun.java.command");
    return command != null && Tools.isTool(command);
  }
}
