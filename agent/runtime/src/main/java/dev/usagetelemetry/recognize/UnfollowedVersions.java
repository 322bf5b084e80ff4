package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.JvmClasses;
import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds known products in this JVM whose start the agent can never see, since their version has
 * none of the methods that would signal it.
 */
public final class UnfollowedVersions {

  private final Owners owners;
  private final Profiles profiles;
  private final Map<String, Server> servers;
  private final JvmClasses jvm;

  public UnfollowedVersions(
      Owners owners, Profiles profiles, Map<String, Server> servers, JvmClasses jvm) {
    this.owners = owners;
    this.profiles = profiles;
    this.servers = servers;
    this.jvm = jvm;
  }

  /**
   * Returns the names of the products in this JVM whose version has no method by which the agent
   * detects a start.
   *
   * @param reporting the server that reports, or null. If its rank is {@code PRODUCT}, the result
   *     is empty, since other products are its libraries
   */
  public List<String> beside(@Nullable ProfileHeader reporting) throws IOException {
    var rank = reporting == null ? Rank.UNKNOWN : reporting.rank();
    var products = new ArrayList<String>(0);
    if (rank != Rank.PRODUCT) {
      for (var product : withoutStartHook()) {
        var starts =
            new StartMethods(
                profiles.index().startsOf(product.id()), servers.get(product.id()), jvm);
        if (starts.areMissing(rank == Rank.UNKNOWN, owners.mainClass())) {
          products.add(product.product());
        }
      }
    }
    return products;
  }

  /**
   * Returns the products that a hooked class or the main class shows to be in this JVM, but that
   * have no hook in place to signal their start.
   */
  private List<ProfileHeader> withoutStartHook() throws IOException {
    var products = new ArrayList<ProfileHeader>(0);
    var mainClass = owners.mainClass();
    for (var product : profiles.known()) {
      var server = servers.get(product.id());
      if (reportsAsItself(product)
          && !profiles.isShort(product.id())
          && (server == null || !server.awaitsStart())
          && ((server != null && server.hasLoadedCode()) || product.owns(mainClass))) {
        products.add(product);
      }
    }
    return products;
  }

  /**
   * Returns whether a known product is in this JVM while no product has a hook in place that would
   * signal its start, so that the agent would never be woken.
   */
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
}
