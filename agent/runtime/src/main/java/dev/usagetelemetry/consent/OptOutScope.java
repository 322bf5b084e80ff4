package dev.usagetelemetry.consent;

import dev.usagetelemetry.model.Profile.Rank;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which products' opt-out variables, telemetry switches and application configurations
 * count for a message.
 *
 * <p>None of this depends on recognizing a server (contributing/decisions/0026): a product's switch
 * is read as soon as its classes are loaded.
 */
final class OptOutScope {

  private final Products products;
  private final List<String> brandedFor;

  /** Filled by the threads that read the applications' configurations. */
  private final Set<String> ignoredNames = ConcurrentHashMap.newKeySet();

  OptOutScope(Products products, List<String> brandedFor) {
    this.products = products;
    this.brandedFor = brandedFor;
  }

  /**
   * Returns the opt-out variables of the reporting product, of the other products in this process,
   * of those that the jar is branded for, and of other agent copies' profiles. Those of other
   * libraries are left out, since they remove only that library's data.
   */
  Set<String> variables(ProfileHeader reporting, Collection<ProfileHeader> ofCopies) {
    var known = new ArrayList<>(products.known());
    var present = new LinkedHashSet<>(brandedFor);
    present.addAll(products.around(reporting));
    for (var header : ofCopies) {
      known.add(header);
      present.add(header.id());
    }
    var variables = ProductVariables.of(reporting);
    var withoutProfile = new LinkedHashSet<>(present);
    for (var other : known) {
      withoutProfile.remove(other.id());
      if (present.contains(other.id()) && hasVariables(other)) {
        variables.addAll(ProductVariables.of(other));
      }
    }
    for (var id : withoutProfile) {
      ProductVariables.addNamed(id, variables);
    }
    return variables;
  }

  /**
   * Returns the opt-out variables of all known products except libraries if the reporting server is
   * a framework, a container or without a profile, since it may then be part of any product.
   * Otherwise returns none.
   */
  Set<String> variablesOfPossibleOwners(ProfileHeader reporting) {
    var variables = new LinkedHashSet<String>();
    if (reporting.isPlatform() || reporting.rank() == Rank.UNKNOWN) {
      for (var other : products.known()) {
        if (hasVariables(other)) {
          variables.addAll(ProductVariables.of(other));
        }
      }
    }
    return variables;
  }

  /**
   * Returns whether the opt-out variables of a product's profile stop all messages of the process.
   * False for a library, and for a server that only the setting {@code product} names.
   */
  private boolean hasVariables(ProfileHeader product) {
    return product.rank() != Rank.COMPONENT
        && !(product.rank() == Rank.UNKNOWN && products.hasCustomProfile(product));
  }

  /**
   * Returns the opt-out variables that this agent knows for the profile of a message from a ledger
   * file, since a forged or old entry may lack them.
   */
  Set<String> variablesOfRecorded(String profile) {
    var variables = new LinkedHashSet<String>();
    for (var header : products.known()) {
      if (header.id().equals(profile)) {
        variables.addAll(variables(header, List.of()));
        variables.addAll(variablesOfPossibleOwners(header));
      }
    }
    ProductVariables.addNamed(profile, variables);
    return variables;
  }

  /**
   * Returns the opt-outs in the telemetry switches and application configurations of the products
   * in this process. Skips a switch that removes only an embedded product's data.
   *
   * @param variables the opt-out variables to look for in the configurations
   */
  List<Statement> optOuts(ProfileHeader reporting, ProductVariables variables) {
    var statements = new ArrayList<Statement>(0);
    for (var product : productsAround(reporting)) {
      if (product.optOutSetting().isPresent() && !isOnlyEmbedded(product, reporting)) {
        addSwitch(product, reporting, statements);
      }
      addConfiguration(product, reporting, variables, statements);
    }
    return statements;
  }

  /**
   * Returns the settings that may keep an embedded product's data out of a message: its telemetry
   * switch and, for a library, its opt-out variables.
   *
   * @param asksConfigurations whether to read application configurations too; false once nothing is
   *     sent anyway
   */
  List<Statement> aboutEmbedded(
      ProfileHeader embedded,
      ProfileHeader reporting,
      ProcessValues process,
      boolean asksConfigurations) {
    var statements = new ArrayList<Statement>(0);
    if (embedded.rank() == Rank.COMPONENT) {
      var variables = ProductVariables.ofEmbedded(embedded);
      statements.addAll(variables.in(process));
      for (var product :
          asksConfigurations ? productsAround(reporting) : List.<ProfileHeader>of()) {
        addConfiguration(product, reporting, variables, statements);
      }
    }
    if (embedded.optOutSetting().isPresent()) {
      addSwitch(embedded, reporting, statements);
    }
    return statements;
  }

  /**
   * Returns the property names that may be settings of the agent and that the applications'
   * configurations have had so far, except those that have opted out.
   */
  Set<String> ignoredNames() {
    return ignoredNames;
  }

  private List<ProfileHeader> productsAround(ProfileHeader reporting) {
    var ids = products.around(reporting);
    var around = new ArrayList<ProfileHeader>();
    for (var header : products.known()) {
      if (ids.contains(header.id())) {
        around.add(header);
      }
    }
    return around;
  }

  /**
   * Returns whether a product's own telemetry switch removes only that product's data, instead of
   * stopping the whole message. That is so for a library or a product that the reporting product is
   * known to embed, unless the switch is declared for the whole JVM. A vendor who embeds Hazelcast
   * turns its telemetry off, which is not the operator's opt-out.
   */
  private boolean isOnlyEmbedded(ProfileHeader product, ProfileHeader reporting) {
    if (product.id().equals(reporting.id()) || product.isOptOutForWholeJvm()) {
      return false;
    }
    if (product.rank() == Rank.COMPONENT) {
      return true;
    } else if (brandedFor.contains(reporting.id())) {
      return !brandedFor.contains(product.id()) || reporting.outranks(product);
    }
    return reporting.rank() == Rank.PRODUCT
        && (products.hasCustomProfile(reporting)
            ? reporting.outranks(product)
            : reporting.parts().contains(product.id()));
  }

  private void addSwitch(ProfileHeader product, ProfileHeader reporting, List<Statement> to) {
    to.addAll(new ProductOptOuts(products, product, reporting).fromSwitch());
  }

  /**
   * Adds the opt-outs in the configuration of a product's applications. An application opts out for
   * the whole JVM, even for a server that it is deployed into.
   */
  private void addConfiguration(
      ProfileHeader product,
      ProfileHeader reporting,
      ProductVariables variables,
      List<Statement> to) {
    if (products.hasConfiguration(product)) {
      to.addAll(
          new ProductOptOuts(products, product, reporting)
              .fromConfiguration(variables, ignoredNames));
    }
  }
}
