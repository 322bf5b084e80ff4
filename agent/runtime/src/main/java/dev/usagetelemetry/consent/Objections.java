package dev.usagetelemetry.consent;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.capture.ReadingFailed;
import dev.usagetelemetry.consent.Products.Activity;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.Origin;
import dev.usagetelemetry.settings.Statement;
import dev.usagetelemetry.settings.Statement.Authority;
import java.util.ArrayList;
import java.util.List;

/** Asks a product that is at work, and turns its answer into statements. No answer is a no. */
final class Objections {

  private final Products products;
  private final ProfileHeader product;
  private final ProfileHeader reporting;

  /** For a product in the process in which another one, or itself, reports. */
  Objections(Products products, ProfileHeader product, ProfileHeader reporting) {
    this.products = products;
    this.product = product;
    this.reporting = reporting;
  }

  /** What its own switch says. Only a product that has stopped need not answer. */
  List<Statement> ofItsSwitch() {
    if (activity() == Activity.NONE) {
      return List.of();
    }
    var setting = product.optOutSetting().orElseThrow();
    try {
      return products.switchOptsOut(product)
          ? List.of(statement(Key.OPTOUT, "true", Origin.Kind.PRODUCT_SETTING, setting))
          : List.of();
    } catch (ReadingFailed unknown) {
      return activity() == Activity.STOPPED ? List.of() : unreadable(setting, unknown);
    }
  }

  /**
   * The noes in the configuration of its applications, however these spell the variables. Nothing
   * else counts there: whoever ships an application cannot opt in for its operator.
   */
  List<Statement> ofItsConfiguration(ProductVariables variables) {
    if (activity() == Activity.NONE) {
      return List.of();
    }
    var keys = variables.keysBySpelling();
    var refusals = new ArrayList<Statement>(0);
    try {
      for (var value : products.configured(product, name -> keys.containsKey(Key.spelling(name)))) {
        var key = requireNonNull(keys.get(Key.spelling(value.getKey())));
        var name = value.getKey() + Identity.IN_CONFIGURATION;
        var statement = statement(key, value.getValue(), Origin.Kind.PRODUCT_SETTING, name);
        if (statement.optsOut() || statement.declines()) {
          refusals.add(statement);
        }
      }
    } catch (ReadingFailed unknown) {
      return unreadable("the configuration of " + product.product(), unknown);
    }
    return refusals;
  }

  private Activity activity() {
    return products.activityOf(product, reporting);
  }

  /** A product that does not run may answer once it has started, so it is asked again. */
  private List<Statement> unreadable(String what, ReadingFailed why) {
    var kind =
        activity() == Activity.RUNNING
            ? Origin.Kind.UNREADABLE_PRODUCT_SETTING
            : Origin.Kind.UNREADY_PRODUCT_SETTING;
    return List.of(statement(Key.OPTOUT, "true", kind, what + " (" + why.describe() + ")"));
  }

  private static Statement statement(String key, String value, Origin.Kind kind, String name) {
    return new Statement(key, value, Origin.named(kind, name), Authority.OPT_OUT_ONLY);
  }
}
