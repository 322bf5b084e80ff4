package dev.usagetelemetry.recognize;

import dev.usagetelemetry.instrument.HookSite;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import java.io.IOException;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds known products in this JVM whose start the agent can never see, since their version has
 * none of the methods that would signal it. A product that could still start is none of them, and
 * neither is another process of a version that has such a method.
 */
public final class UnfollowedVersions {

  private static final String APACHE = "org.apache.";

  private final Precedence precedence;
  private final Profiles profiles;
  private final Map<String, Server> servers;
  private final JvmClasses jvm;

  public UnfollowedVersions(
      Precedence precedence, Profiles profiles, Map<String, Server> servers, JvmClasses jvm) {
    this.precedence = precedence;
    this.profiles = profiles;
    this.servers = servers;
    this.jvm = jvm;
  }

  /**
   * The names of those products.
   *
   * @param reporting the server that reports, if any. In a product, another one is only a library.
   *     In a framework or a container it may be, unless the class of its start is loaded
   */
  public List<String> beside(@Nullable ProfileHeader reporting) throws IOException {
    var rank = reporting == null ? Rank.UNKNOWN : reporting.rank();
    var products = new ArrayList<String>(0);
    if (rank != Rank.PRODUCT) {
      for (var product : withoutStartHook()) {
        var server = servers.get(product.id());
        var starts = profiles.index().startsOf(product.id());
        var isAtWork = server != null && server.isAtWork();
        var lacksMethod = server != null && server.lacksStartMethod();
        var loader = loaderOf(server);
        var lacksClass =
            rank == Rank.UNKNOWN
                && seesAllOfAProduct(loader)
                && (isAtWork || isOfOneProject(precedence.mainClass(), starts));
        if ((lacksMethod || lacksClass) && !couldStart(starts, server, loader)) {
          products.add(product.product());
        }
      }
    }
    return products;
  }

  /**
   * The products that are in this JVM, by a hooked class or by the main class, but have no hook in
   * place that would signal their start.
   */
  private List<ProfileHeader> withoutStartHook() throws IOException {
    var products = new ArrayList<ProfileHeader>(0);
    var mainClass = precedence.mainClass();
    for (var product : profiles.known()) {
      var server = servers.get(product.id());
      if (reportsAsItself(product)
          && (server == null || !server.awaitsStart())
          && ((server != null && server.isAtWork()) || product.owns(mainClass))) {
        products.add(product);
      }
    }
    return products;
  }

  /** Whether a known product is in this JVM, and no hook at all would wake the agent. */
  public boolean mayMissTheStart() throws IOException {
    for (var server : servers.values()) {
      if (server.awaitsStart() && reportsAsItself(profiles.header(server.profile()))) {
        return false;
      }
    }
    return !withoutStartHook().isEmpty();
  }

  private static boolean reportsAsItself(ProfileHeader product) {
    return product.rank() != Rank.COMPONENT && product.rank() != Rank.UNKNOWN;
  }

  /** A product may own code that also runs without it, as Pulsar does BookKeeper's. */
  private static boolean isOfOneProject(String mainClass, List<Hook> starts) {
    var names = mainClass.startsWith(APACHE) ? APACHE.length() : 0;
    var project = mainClass.substring(0, mainClass.indexOf('.', names) + 1);
    for (var hook : starts) {
      if (hook.className().startsWith(project)) {
        return true;
      }
    }
    return false;
  }

  /** In a system of modules, the class of the start may be where this loader cannot see it. */
  private static boolean seesAllOfAProduct(@Nullable ClassLoader loader) {
    return loader == ClassLoader.getSystemClassLoader() || loader instanceof URLClassLoader;
  }

  private static boolean couldStart(
      List<Hook> starts, @Nullable Server server, @Nullable ClassLoader loader) {
    for (var hook : starts) {
      if ((server == null || server.couldBeDue(hook)) && HookSite.exists(hook, loader)) {
        return true;
      }
    }
    return false;
  }

  /** The loader of one of its hooked classes, or else that of the main class. */
  private @Nullable ClassLoader loaderOf(@Nullable Server server) {
    if (server != null) {
      var loaded = jvm.loaded();
      for (var hook : server.hooks()) {
        var hooked = JvmClasses.ofName(hook.className(), loaded);
        if (hooked != null && Server.isOfThisProduct(hook)) {
          return hooked.getClassLoader();
        }
      }
    }
    return ClassLoader.getSystemClassLoader();
  }
}
