package dev.usagetelemetry.consent;

import dev.usagetelemetry.consent.Products.Activity;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.reflect.ReadingFailed;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.Origin;
import dev.usagetelemetry.settings.Statement;
import dev.usagetelemetry.settings.Statement.Authority;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads the opt-outs in a product's own telemetry switch and its applications' configuration. An
 * unreadable value counts as an opt-out.
 */
final class ProductOptOuts {

  private static final String OUR_PREFIX = "usagetelemetry";

  private final Products products;
  private final ProfileHeader product;
  private final ProfileHeader reporting;

  ProductOptOuts(Products products, ProfileHeader product, ProfileHeader reporting) {
    this.products = products;
    this.product = product;
    this.reporting = reporting;
  }

  /**
   * Returns an opt-out if the product is in use and its own telemetry switch is off or unreadable.
   * An unreadable switch of a stopped product is ignored, unless it could never be read while the
   * product ran.
   */
  List<Statement> fromSwitch() {
    if (activity() == Activity.NONE) {
      return List.of();
    }
    var setting = product.optOutSetting().orElseThrow();
    try {
      return products.switchOptsOut(product)
          ? List.of(optOut(Origin.Kind.PRODUCT_SETTING, setting))
          : List.of();
    } catch (ReadingFailed unknown) {
      return activity() == Activity.STOPPED && !products.owesAnswer(product)
          ? List.of()
          : unreadable(setting, unknown);
    }
  }

  /**
   * Returns the opt-outs and declined opt-ins in the configuration of the product's applications.
   * An opt-in is ignored: whoever ships an application cannot opt in for its operator.
   *
   * @param ignoredNames receives the names that may be other settings of the agent
   */
  List<Statement> fromConfiguration(ProductVariables variables, Set<String> ignoredNames) {
    if (activity() == Activity.NONE) {
      return List.of();
    }
    var refusals = new ArrayList<Statement>(0);
    var withoutEffect = new ArrayList<String>(0);
    Predicate<String> isSought =
        name -> {
          var mayOptOut = variables.hasName(name);
          // Skip the search for a library's opt-outs, which knows none of the agent's own names.
          if (!mayOptOut
              && variables.subject().isEmpty()
              && Key.spelling(name).startsWith(OUR_PREFIX)) {
            ignoredNames.add(name);
          }
          return mayOptOut;
        };
    try {
      for (var value : products.configured(product, variables.subject(), isSought)) {
        var name = value.getKey();
        var origin = Origin.named(Origin.Kind.PRODUCT_SETTING, name + Identity.IN_CONFIGURATION);
        var statement = variables.statement(name, value.getValue(), origin);
        if (statement.optsOut() || statement.declines()) {
          refusals.add(statement);
        } else {
          withoutEffect.add(name);
        }
      }
    } catch (ReadingFailed unknown) {
      return unreadable("the configuration of " + product.product(), unknown);
    }
    // The settings optin and consent are among the names that can opt out, as with the value false.
    if (refusals.isEmpty()) {
      ignoredNames.addAll(withoutEffect);
    }
    return List.copyOf(refusals);
  }

  private Activity activity() {
    return products.activityOf(product, reporting);
  }

  /** Returns an opt-out for an unreadable source, which holds back only the current message. */
  private List<Statement> unreadable(String what, ReadingFailed why) {
    var kind =
        activity() == Activity.RUNNING
            ? Origin.Kind.UNREADABLE_SOURCE
            : Origin.Kind.UNREADY_PRODUCT_SETTING;
    return List.of(optOut(kind, what + " (" + why.describe() + ")"));
  }

  private static Statement optOut(Origin.Kind kind, String name) {
    return new Statement(Key.OPTOUT, "true", Origin.named(kind, name), Authority.OPT_OUT_ONLY);
  }
}
