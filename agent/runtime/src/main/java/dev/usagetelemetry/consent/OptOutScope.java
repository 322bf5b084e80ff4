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
 * Decides whose "no" counts for a message: which products' variables, which of their own switches,
 * and which configurations. It remembers nothing; {@link ConsentState} does.
 *
 * <p>None of this depends on recognition (contributing/decisions/0026). A product is asked as soon
 * as it is at work, whether or not its profile has seen it start. If it cannot answer, that is a
 * no.
 */
final class OptOutScope {

  private final Products products;
  private final List<String> brandedFor;

  /**
   * @param brandedFor ids of the profiles that a vendor's jar is for
   */
  OptOutScope(Products products, List<String> brandedFor) {
    this.products = products;
    this.brandedFor = brandedFor;
  }

  /**
   * The opt-out variables that cover a process: those of the product that reports, and of each one
   * that is present or that somebody expects there. An opt-out of a component only removes its own
   * part.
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
   * A framework, a container or a server without a profile may run for any product, so there the
   * variables of all known products count too.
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

  /** The names of a server that only the settings name are in the settings. */
  private boolean hasVariables(ProfileHeader product) {
    return product.rank() != Rank.COMPONENT
        && !(product.rank() == Rank.UNKNOWN && products.hasCustomProfile(product));
  }

  /**
   * The variables for a message that was made elsewhere, besides those that its ledger names: a
   * forged line, or one of an early version, may lack them.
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
   * What the products in this process say against the messages of one of them.
   *
   * @param variables that count for these messages, however an application spells them
   */
  List<Statement> objections(ProfileHeader reporting, ProductVariables variables) {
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
   * What is said about a product's part in another one's message.
   *
   * @param asksConfigurations false once nothing is sent anyway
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
   * Whether a product's switch only takes that product out of the message. A maker who embeds
   * Hazelcast turns its call home off, and that is no operator's "no" to the maker. In a framework
   * or a container the agent knows of no maker, and a built-in product that does not list it may
   * run it for an application.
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
    to.addAll(new Objections(products, product, reporting).ofItsSwitch());
  }

  /** An application speaks for the whole JVM, also in a server that it is deployed into. */
  private void addConfiguration(
      ProfileHeader product,
      ProfileHeader reporting,
      ProductVariables variables,
      List<Statement> to) {
    if (products.hasConfiguration(product)) {
      to.addAll(new Objections(products, product, reporting).ofItsConfiguration(variables));
    }
  }
}
