package dev.usagetelemetry.consent;

import dev.usagetelemetry.file.ProcessEnvironment;
import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.Origin;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Statement;
import dev.usagetelemetry.settings.Statement.Authority;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The environment variables with which operators answer for some products, such as {@code
 * KAFKA_TELEMETRY_OPTOUT} and {@code KAFKA_TELEMETRY_OPTIN}, and those that answer for all.
 *
 * <p>A product has several, and each of them counts: those for its profile's id, for its usual name
 * and for any name in the settings, and the one that the profile gives. So a vendor who renames a
 * product does not cancel an operator's opt-out.
 *
 * <p>Misspelled ones count too, also among the system properties and in the configuration of an
 * application: {@code USAGE_TELEMETRY_OPT_OUT}, {@code do_not_track}, {@code
 * -Dusage.telemetry.opt-out}. An operator who has set one wants to opt out, and nothing would say
 * that it has no effect.
 *
 * <p>Uses no streams or lambdas, since every start runs this.
 *
 * @param optOuts the names of the opt-out variables, the disclosed one first
 * @param optIn the variable that says yes, empty if none can
 * @param forAll the opt-out variables that are of no product
 */
public record ProductVariables(Set<String> optOuts, String optIn, List<String> forAll) {

  private static final String OPT_OUT = "TELEMETRY_OPTOUT";
  private static final String OPT_IN = "TELEMETRY_OPTIN";
  private static final String OPT_IN_FOR_ALL = "USAGE_TELEMETRY_OPTIN";

  /**
   * This agent's own, https://consoledonottrack.com, the agent's switch if its value is unclear,
   * and the one with which Red Hat's builds of many servers stop their reports.
   */
  private static final List<String> FOR_ALL =
      List.of(
          "USAGE_TELEMETRY_OPTOUT",
          "DO_NOT_TRACK",
          "USAGE_TELEMETRY_DISABLED",
          "RHT_INSIGHTS_JAVA_OPT_OUT");

  /** The variables that count for a message: these, and those that answer for every product. */
  static ProductVariables ofMessage(Set<String> optOuts, String optIn) {
    return new ProductVariables(optOuts, optIn, FOR_ALL);
  }

  /** Those that take a component's part out of a message. */
  static ProductVariables ofEmbedded(ProfileHeader component) {
    return new ProductVariables(of(component), "", List.of());
  }

  /** What they say in a process. */
  List<Statement> in(ProcessValues process) {
    var statements = new ArrayList<Statement>(0);
    var keys = keysBySpelling();
    try {
      var environment = ProcessEnvironment.ofThisProcess();
      environment.requireDecoded();
      for (var name : process.variables()) {
        var key = keys.get(Key.spelling(name));
        if (key != null) {
          var isUnclear = environment.hasConflictingValues(name);
          var value = isUnclear ? "two values" : process.variable(name);
          statements.add(statement(key, name, value, Origin.Kind.VARIABLE));
        }
      }
      for (var name : process.properties()) {
        // These two are settings, and have been read.
        var isKnown = name.equals("usage.telemetry.optout") || name.equals("usage.telemetry.optin");
        var key = isKnown ? null : keys.get(Key.spelling(name));
        if (key != null) {
          statements.add(statement(key, name, process.property(name), Origin.Kind.PROPERTY));
        }
      }
    } catch (RuntimeException unreadable) {
      statements.add(
          new Statement(
              Key.OPTOUT, "true", Origin.of(Origin.Kind.UNREADABLE_ENVIRONMENT), Authority.FULL));
    }
    return statements;
  }

  /**
   * A misspelled variable can only say no. An empty value is not clearly "no", and neither is one
   * that has been removed meanwhile.
   */
  private Statement statement(String key, String name, @Nullable String value, Origin.Kind kind) {
    // A server can set system properties at any time.
    var mayConsent =
        kind == Origin.Kind.VARIABLE && (name.equals(optIn) || name.equals(OPT_IN_FOR_ALL));
    var authority = mayConsent ? Authority.FULL : Authority.OPT_OUT_ONLY;
    return new Statement(key, value == null ? "" : value, Origin.named(kind, name), authority);
  }

  /** The setting that somebody means with each name. Each opt-out has an opt-in beside it. */
  Map<String, String> keysBySpelling() {
    var keys = new HashMap<String, String>();
    for (var variable : forAll) {
      keys.put(Key.spelling(variable), Key.OPTOUT);
    }
    for (var variable : optOuts) {
      keys.put(Key.spelling(variable), Key.OPTOUT);
    }
    for (var variable : optOuts) {
      if (variable.contains(OPT_OUT)) {
        keys.put(Key.spelling(variable.replace(OPT_OUT, OPT_IN)), Key.OPTIN);
      }
    }
    if (!optIn.isEmpty()) {
      keys.put(Key.spelling(OPT_IN_FOR_ALL), Key.OPTIN);
      keys.put(Key.spelling(optIn), Key.OPTIN);
    }
    return keys;
  }

  /**
   * The opt-out variables of one product, for each of its names, with the one to disclose first.
   */
  public static Set<String> of(ProfileHeader header) {
    var variables = new LinkedHashSet<String>();
    if (header.optOutVariable().isPresent()) {
      variables.add(header.optOutVariable().get());
    }
    addNamed(header.id(), variables);
    addNamed(header.product(), variables);
    return variables;
  }

  /** Adds the variables for the names that anybody has given to the product. */
  static void addConfigured(Collection<Statement> statements, Collection<String> to) {
    for (var each : statements) {
      if (each.key().equals(Key.OPT_OUT_VARIABLE) && !each.value().isEmpty()) {
        to.add(each.value());
      } else if (each.key().equals(Key.PRODUCT)) {
        addNamed(each.value(), to);
      }
    }
  }

  /**
   * Adds the variable for a name, {@code <PRODUCT>_TELEMETRY_OPTOUT} in upper snake case: {@code my
   * server} gives {@code MY_SERVER_TELEMETRY_OPTOUT}. If it would begin with a digit, it gets a
   * leading underscore, since no shell can set such a variable. A name without an ASCII letter or
   * digit has none; a profile's id always has one.
   */
  public static void addNamed(String product, Collection<String> to) {
    var name = new StringBuilder();
    for (var c : product.toUpperCase(Locale.ROOT).toCharArray()) {
      if ((c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')) {
        name.append(c);
      } else if (!name.isEmpty() && name.charAt(name.length() - 1) != '_') {
        name.append('_');
      }
    }
    if (!name.isEmpty()) {
      var separator = name.charAt(name.length() - 1) == '_' ? "" : "_";
      to.add((name.charAt(0) <= '9' ? "_" : "") + name + separator + OPT_OUT);
    }
  }

  /**
   * The opt-in variable: {@code KAFKA_TELEMETRY_OPTIN} for {@code KAFKA_TELEMETRY_OPTOUT}. No
   * setting can choose it freely, since a variable that every image sets ({@code PATH}, {@code CI})
   * must not count as a yes.
   *
   * @param names of the product, if the opt-out variable has another shape; the first that can give
   *     a variable does
   */
  static String optInOf(String optOutVariable, String... names) {
    var variables = new ArrayList<String>(1);
    if (optOutVariable.contains(OPT_OUT)) {
      variables.add(optOutVariable);
    }
    for (var name : names) {
      addNamed(name, variables);
    }
    return variables.get(0).replace(OPT_OUT, OPT_IN);
  }
}
