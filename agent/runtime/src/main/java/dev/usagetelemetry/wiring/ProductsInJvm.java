package dev.usagetelemetry.wiring;

import dev.usagetelemetry.consent.Products;
import dev.usagetelemetry.instrument.HookIndex;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.recognize.Profiles;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.SettingValues;
import dev.usagetelemetry.settings.Statement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Describes the products in this JVM to the package {@code consent}, which cannot see the servers
 * itself.
 */
final class ProductsInJvm implements Products {

  private final AgentContext context;

  /** By product id. Like {@link #applications}, they are created on first use. */
  private final Map<String, Switches> switches = new HashMap<>(0);

  private @Nullable ApplicationSettings applications;

  private ProductsInJvm(AgentContext context) {
    this.context = context;
  }

  /**
   * Creates an instance, typed as the interface so that the JVM can verify the caller without
   * loading either type.
   */
  static Products of(AgentContext context) {
    return new ProductsInJvm(context);
  }

  @Override
  public List<ProfileHeader> known() {
    try {
      return context.profiles().known();
    } catch (IOException unreadableJar) {
      throw unreadable(unreadableJar);
    }
  }

  @Override
  public Set<String> around(ProfileHeader reporting) {
    var ids = new LinkedHashSet<>(context.profiles().customIds());
    ids.addAll(context.servers().keySet());
    ids.addAll(owners(reporting));
    return ids;
  }

  private List<String> owners(ProfileHeader reporting) {
    var ids = new ArrayList<String>(1);
    var server = context.servers().get(reporting.id());
    try {
      for (var owner : server == null ? List.<ProfileHeader>of() : context.owners().of(server)) {
        ids.add(owner.id());
      }
    } catch (IOException unreadableJar) {
      throw unreadable(unreadableJar);
    }
    return ids;
  }

  private static IllegalStateException unreadable(IOException cause) {
    return new IllegalStateException("the profiles cannot be read", cause);
  }

  @Override
  public Optional<List<ProfileHeader>> namedBy(Statement profiles) {
    try {
      var ofCopy = Profiles.read(SettingValues.files(profiles));
      var headers = new ArrayList<ProfileHeader>();
      for (var id : ofCopy.customIds()) {
        headers.add(ofCopy.header(id));
      }
      return Optional.of(headers);
    } catch (BadSetting | IOException unreadable) {
      return Optional.empty();
    }
  }

  @Override
  public boolean hasCustomProfile(ProfileHeader product) {
    return context.profiles().customIds().contains(product.id());
  }

  @Override
  public boolean needsUnknownServers(ProfileHeader reporting) {
    return isWorker() || reporting.id().equals(HookIndex.UNKNOWN_SERVER);
  }

  @Override
  public boolean isWorker() {
    for (var server : context.servers().values()) {
      if (server.isWorker()) {
        return true;
      }
    }
    return false;
  }

  @Override
  public Activity activityOf(ProfileHeader product, ProfileHeader reporting) {
    var server = context.servers().get(product.id());
    if (server != null && server.hasEverStarted()) {
      return server.isRunning() ? Activity.RUNNING : Activity.STOPPED;
    }
    return (server != null && server.hasLoadedCode()) || owners(reporting).contains(product.id())
        ? Activity.LOADED
        : Activity.NONE;
  }

  @Override
  public boolean switchOptsOut(ProfileHeader product) {
    return switchesOf(product).optsOut();
  }

  @Override
  public boolean owesAnswer(ProfileHeader product) {
    return switchesOf(product).owesAnswer();
  }

  /**
   * Returns whether the product has an application configuration that may hold an opt-out. Hooks
   * for it count too, since a custom profile keeps those of the built-in profile that it replaces.
   */
  @Override
  public boolean hasConfiguration(ProfileHeader product) {
    var server = context.servers().get(product.id());
    return product.hasConfiguration() || (server != null && !server.configurationHooks().isEmpty());
  }

  @Override
  public synchronized List<Map.Entry<String, String>> configured(
      ProfileHeader product, String subject, Predicate<String> isSought) {
    if (applications == null) {
      applications = new ApplicationSettings(context);
    }
    return applications.find(Switches.serverOf(product, context), subject, isSought);
  }

  private synchronized Switches switchesOf(ProfileHeader product) {
    var known = switches.get(product.id());
    if (known == null) {
      known = new Switches(context, product);
      switches.put(product.id(), known);
    }
    return known;
  }
}
