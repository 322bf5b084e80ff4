package dev.usagetelemetry.consent;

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

  /**
   * What its own switch says. A product that has stopped need not answer, unless it owes an answer.
   */
  List<Statement> ofItsSwitch() {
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
   * The noes in the configuration of its applications, however these spell the variables. Nothing
   * else counts there: whoever ships an application cannot opt in for its operator.
   */
  List<Statement> ofItsConfiguration(ProductVariables variables) {
    if (activity() == Activity.NONE) {
      return List.of();
    }
    var refusals = new ArrayList<Statement>(0);
    try {
      for (var value : products.configured(product, variables.subject(), variables::hasName)) {
        var name = value.getKey();
        var origin = Origin.named(Origin.Kind.PRODUCT_SETTING, name + Identity.IN_CONFIGURATION);
        var statement = variables.statement(name, value.getValue(), origin);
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

  /** Holds back one message. The next one asks again. */
  private List<Statement> unreadable(String what, ReadingFailed why) {
    var kind =
        activity() == Activity.RUNNING
            ? Origin.Kind.UNREADABLE_PRODUCT_SETTING
            : Origin.Kind.UNREADY_PRODUCT_SETTING;
    return List.of(optOut(kind, what + " (" + why.describe() + ")"));
  }

  private static Statement optOut(Origin.Kind kind, String name) {
    return new Statement(Key.OPTOUT, "true", Origin.named(kind, name), Authority.OPT_OUT_ONLY);
  }
}
