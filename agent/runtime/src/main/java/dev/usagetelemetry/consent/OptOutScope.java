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

/**
 * Decides whose opt-out counts for a message: which products' variables, which products' own
 * telemetry switches, and which application configurations. It stores nothing; {@link ConsentState}
 * does.
 *
 * <p>None of this depends on recognizing a server (contributing/decisions/0026). A product's switch
 * is read as soon as its classes are loaded, whether or not its profile has seen it start. A switch
 * that cannot be read counts as an opt-out.
 */
final class OptOutScope {

  private final Products products;
  private final List<String> brandedFor;

  OptOutScope(Products products, List<String> brandedFor) {
    this.products = products;
    this.brandedFor = brandedFor;
  }

  /**
   * Returns the opt-out variables that stop all messages of this process: those of the reporting
   * product, of the other products here, of those that the jar is branded for, and of other agent
   * copies' profiles. Variables of other components (libraries) are left out, since they remove
   * only that component's data.
   *
   * @param ofCopies the profiles of other copies of the agent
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
   * Returns the opt-out variables of all known products except components (libraries) if the
   * reporting server is a framework, a container or a server without a profile, since such a server
   * may be a part of any product. Otherwise returns none.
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
   * False for a component (a library), and for a server that only the setting {@code product}
   * names, whose variables come from the settings.
   */
  private boolean hasVariables(ProfileHeader product) {
    return product.rank() != Rank.COMPONENT
        && !(product.rank() == Rank.UNKNOWN && products.hasCustomProfile(product));
  }

  /**
   * Returns the opt-out variables that this agent knows for a message from a ledger file. They
   * count besides those in the ledger entry, since a forged entry, or one of an early version, may
   * lack them.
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
   * Returns the opt-outs that stop the reporting product's messages, read from each present
   * product's own telemetry setting and application configurations. Skips a setting that removes
   * only an embedded product's data.
   *
   * @param variables the opt-out variables to look for in the configurations, in any spelling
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
   * Returns the settings that may keep an embedded product's data out of the reporting product's
   * message: its own telemetry switch and, for a component (a library), its opt-out variables.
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
   * stopping the reporting product's whole message. That is so for a library, and for a product
   * that the reporting product is known to embed, unless its profile extends the switch to the
   * whole JVM. A vendor who embeds Hazelcast turns Hazelcast's telemetry off, which is no
   * operator's opt-out from the vendor's.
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
      to.addAll(new ProductOptOuts(products, product, reporting).fromConfiguration(variables));
    }
  }
}
