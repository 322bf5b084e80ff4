package dev.usagetelemetry.consent;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.file.ProcessEnvironment;
import dev.usagetelemetry.model.Head;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Statement;
import dev.usagetelemetry.settings.Statement.Speaker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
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
 * <p>Misspelled ones count too, also among the system properties: {@code USAGE_TELEMETRY_OPT_OUT},
 * {@code do_not_track}, {@code -Dusage.telemetry.opt-out}. An operator who has set one wants to opt
 * out, and nothing would say that it has no effect.
 *
 * <p>Uses no streams or lambdas, since every start runs this.
 *
 * @param optOuts the names of the opt-out variables, the disclosed one first
 * @param optIn the variable that says yes, empty if none can
 */
public record ProductVariables(Set<String> optOuts, String optIn) {

  /** The place of an opt-out if the environment variables cannot be read. */
  static final String UNREADABLE = "the environment of this process cannot be read";

  private static final String OPT_OUT = "TELEMETRY_OPTOUT";
  private static final String OPT_IN = "TELEMETRY_OPTIN";
  private static final String OPT_IN_FOR_ALL = "USAGE_TELEMETRY_OPTIN";

  /** https://consoledonottrack.com, this agent's own, and its switch if its value is unclear. */
  private static final List<String> FOR_ALL =
      List.of("USAGE_TELEMETRY_OPTOUT", "DO_NOT_TRACK", "USAGE_TELEMETRY_DISABLED");

  /** What they say, and what those say that answer for every product. */
  public List<Statement> in(ProcessValues process) {
    return in(process, FOR_ALL);
  }

  /** Whether one of these opts out, whatever those say that answer for every product. */
  public boolean optOut(ProcessValues process) {
    for (var said : in(process, List.of())) {
      // OPTOUT=true says no, and so does OPTIN=false.
      if (said.key().equals(Key.OPTIN) == Typed.saysNo(said.value())) {
        return true;
      }
    }
    return false;
  }

  private List<Statement> in(ProcessValues process, List<String> forAll) {
    var said = new ArrayList<Statement>(0);
    var optIns = optIns();
    try {
      var environment = ProcessEnvironment.ofThisProcess();
      environment.requireDecoded();
      for (var name : process.variables()) {
        var key = meaning(name, optIns, forAll);
        if (key != null) {
          var isUnclear = environment.hasConflictingValues(name);
          var value = isUnclear ? "two values" : process.variable(name);
          said.add(said(key, name, value, Statement.VARIABLE));
        }
      }
      for (var name : process.properties()) {
        // These two are settings, and have been read.
        var isKnown = name.equals("usage.telemetry.optout") || name.equals("usage.telemetry.optin");
        var key = isKnown ? null : meaning(name, optIns, forAll);
        if (key != null) {
          said.add(said(key, name, process.property(name), Statement.SYSTEM_PROPERTY));
        }
      }
    } catch (RuntimeException unreadable) {
      said.add(new Statement(Key.OPTOUT, "true", UNREADABLE, Speaker.OPERATOR));
    }
    return said;
  }

  /**
   * A misspelled variable can only say no. An empty value is not clearly "no", and neither is one
   * that has been removed meanwhile.
   */
  private Statement said(String key, String name, @Nullable String value, String kind) {
    // A server can set system properties at any time.
    var mayConsent =
        kind.equals(Statement.VARIABLE) && (name.equals(optIn) || name.equals(OPT_IN_FOR_ALL));
    var speaker = mayConsent ? Speaker.OPERATOR : Speaker.BYSTANDER;
    return new Statement(key, value == null ? "" : value, kind.concat(name), speaker);
  }

  /** The opt-in variable for each opt-out variable, and those that say yes here. */
  private List<String> optIns() {
    var names = new ArrayList<>(List.of(OPT_IN_FOR_ALL, optIn));
    for (var variable : optOuts) {
      names.add(variable.contains(OPT_OUT) ? variable.replace(OPT_OUT, OPT_IN) : optIn);
    }
    return names;
  }

  /** The setting that somebody means with a name; null if it is about something else. */
  private @Nullable String meaning(String name, List<String> optIns, List<String> forAll) {
    if (isLikeOneOf(name, optIns)) {
      return Key.OPTIN;
    }
    return isLikeOneOf(name, optOuts) || isLikeOneOf(name, forAll) ? Key.OPTOUT : null;
  }

  private static boolean isLikeOneOf(String given, Collection<String> names) {
    for (var name : names) {
      if (Key.isLike(given, name)) {
        return true;
      }
    }
    return false;
  }

  /**
   * The opt-out variables of one product, for each of its names, with the one to disclose first.
   */
  public static Set<String> of(Head head) {
    var variables = new LinkedHashSet<String>();
    if (head.optOutVariable().isPresent()) {
      variables.add(head.optOutVariable().get());
    }
    addNamed(head.id(), variables);
    addNamed(head.product(), variables);
    return variables;
  }

  /** Adds the variables for the names that anybody has given to the product. */
  public static void addConfigured(Collection<Statement> said, Collection<String> to) {
    for (var each : said) {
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
  public static String optInOf(String optOutVariable, String... names) {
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
