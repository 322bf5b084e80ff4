package dev.usagetelemetry.settings;

import dev.usagetelemetry.file.Presence;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.settings.Statement.Authority;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The raw settings of this JVM, each source read once. Their order of precedence is: the agent's
 * arguments, system properties {@code usage.telemetry.KEY}, environment {@code
 * USAGE_TELEMETRY_KEY}, the file named by {@code config}, a distribution's defaults, a vendor's
 * jar. Overruled settings are kept, since they may opt out.
 *
 * <p>In properties and environment only known keys are looked up, since others may use the prefix,
 * as Kubernetes does for a service named {@code usage-telemetry}.
 */
public final class Statements {

  /**
   * The key under which the system property {@code usage.telemetry.policy} is recorded, although it
   * is no valid setting.
   */
  static final String POLICY = "policy";

  /** The key of the variable {@code USAGE_TELEMETRY_DISABLED}, which premain reads. */
  static final String DISABLED = "disabled";

  private final List<Statement> all = new ArrayList<>();
  private final List<LogText> notes = new ArrayList<>(0);
  private final String arguments;
  private @Nullable List<LogText> misspelled;

  /**
   * Reads every source of settings.
   *
   * @param defaults the file with a distribution's defaults, which need not exist
   * @throws BadSetting if a source is unreadable or invalid, since it may have opted out
   */
  Statements(
      @Nullable String arguments, ProcessValues process, Map<String, String> brand, File defaults)
      throws BadSetting {
    this.arguments = arguments == null ? "" : arguments;
    if (!this.arguments.isBlank()) {
      addOnce(ListedSettings.inArguments(this.arguments, Origin.Kind.ARGUMENTS, Authority.FULL));
    }
    for (String key : Key.ALL) {
      String property = process.property(Key.propertyOf(key));
      if (property != null) {
        add(key, property, Origin.Kind.PROPERTIES, Authority.FULL);
      }
      // Skip the variables that opt out or in. The package consent looks them up, under each name
      // that they can have.
      boolean isAnswer = key.equals(Key.OPTOUT) || key.equals(Key.OPTIN);
      String variable = isAnswer ? null : process.variable(Key.variableOf(key));
      if (variable != null) {
        add(key, variable, Origin.Kind.ENVIRONMENT, Authority.FULL);
      }
    }
    Statement config = inEffect(Key.CONFIG);
    for (Statement named : all(Key.CONFIG)) {
      if (!named.value().isEmpty()) {
        boolean isOverruled =
            named.hasEffect() && config != null && !named.value().equals(config.value());
        addOnce(ListedSettings.inFile(isOverruled ? named.by(Authority.CONSENT_ONLY) : named));
      }
    }
    if (Presence.of(defaults) != Presence.NOT_THERE) {
      addOnce(DistributionDefaults.read(defaults));
    }
    for (Map.Entry<String, String> each : brand.entrySet()) {
      add(each.getKey(), each.getValue(), Origin.Kind.VENDORS_JAR, Authority.VALUE_ONLY);
    }
  }

  Statements(Statement only) {
    this.arguments = "";
    all.add(only);
  }

  /**
   * Returns the statement that sets a key's value, or null if there is none. An empty value counts
   * as not set.
   */
  @Nullable Statement inEffect(String key) {
    for (Statement each : all) {
      if (each.key().equals(key) && each.hasEffect()) {
        return each;
      }
    }
    return null;
  }

  /**
   * Returns the statement in effect for a setting that belongs to the endpoint, or null. A vendor's
   * value, such as a secret key, counts only for the vendor's own endpoint.
   */
  @Nullable Statement inEffectForEndpoint(String key, Map<String, String> brand) {
    Statement statement = inEffect(key);
    Statement endpoint = inEffect(Key.ENDPOINT);
    return statement == null
            || statement.origin().kind() != Origin.Kind.VENDORS_JAR
            || (endpoint != null && endpoint.value().equals(brand.get(Key.ENDPOINT)))
        ? statement
        : null;
  }

  /**
   * Parses a setting whose value is one of a few enum constants; the first allowed constant if the
   * statement is null.
   *
   * @param allowed a list, since for an array the verifier would load the enum even if the call is
   *     never made
   */
  static <E extends Enum<E>> E oneOf(@Nullable Statement statement, List<E> allowed)
      throws BadSetting {
    if (statement == null) {
      return allowed.get(0);
    }
    StringBuilder words = new StringBuilder();
    for (int i = 0; i < allowed.size(); i++) {
      if (TypedKeys.isLike(statement.value(), allowed.get(i).name())) {
        return allowed.get(i);
      }
      words.append(i == 0 ? "" : i == allowed.size() - 1 ? " or " : ", ");
      words.append(allowed.get(i).name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
    throw statement.isNot(words.toString());
  }

  public List<Statement> all(String key) {
    List<Statement> about = new ArrayList<>(0);
    for (Statement each : all) {
      if (each.key().equals(key)) {
        about.add(each);
      }
    }
    return about;
  }

  /** Returns warnings about mistakes in the settings that do not keep the agent off. */
  public List<LogText> notes() {
    return notes;
  }

  /**
   * Returns a log line for each variable or property that is evidently a misspelled setting. The
   * first call finds them, so that a starting server does not wait for the search.
   */
  public synchronized List<LogText> misspelled(ProcessValues process) {
    if (misspelled == null) {
      misspelled = new ArrayList<>(0);
      try {
        addMisspelled(process.variables(), true, misspelled);
        addMisspelled(process.properties(), false, misspelled);
      } catch (RuntimeException unreadable) {
        // The package consent reports an unreadable source, which counts as an opt-out.
      }
    }
    return misspelled;
  }

  private static void addMisspelled(Set<String> names, boolean areVariables, List<LogText> to) {
    for (String name : names) {
      String typed = Key.spelling(name);
      // This rough test saves most servers from loading the class that compares names.
      if ((typed.startsWith("usage") || typed.contains("telemetry"))
          && !isRead(name, areVariables)) {
        LogText line = MisspelledSettings.lineFor(name, areVariables);
        if (line != null) {
          to.add(line);
        }
      }
    }
  }

  private static boolean isRead(String name, boolean isVariable) {
    // Windows ignores the case of a variable's name.
    String exact = isVariable && File.separatorChar == '\\' ? name.toUpperCase(Locale.ROOT) : name;
    List<String> keys = new ArrayList<>(Key.all());
    keys.add(POLICY);
    keys.add(DISABLED);
    for (String key : keys) {
      if (exact.equals(isVariable ? Key.variableOf(key) : Key.propertyOf(key))) {
        return true;
      }
    }
    return false;
  }

  /** Returns a copy of all settings that were read, including overruled ones. */
  public List<Statement> all() {
    return new ArrayList<>(all);
  }

  public String arguments() {
    return arguments;
  }

  /**
   * Returns the settings in the current system properties, which a server may set at any time. They
   * can only opt out or restrict.
   */
  public static List<Statement> inCurrentProperties(ProcessValues process) {
    List<Statement> statements = new ArrayList<>(0);
    for (String key : Key.ALL) {
      addCurrentProperty(key, process, statements);
    }
    addCurrentProperty(POLICY, process, statements);
    return statements;
  }

  private static void addCurrentProperty(String key, ProcessValues process, List<Statement> to) {
    String value = process.property(Key.propertyOf(key));
    if (value != null) {
      to.add(new Statement(key, value, Origin.of(Origin.Kind.PROPERTIES), Authority.OPT_OUT_ONLY));
    }
  }

  private void add(String key, String value, Origin.Kind kind, Authority authority) {
    all.add(new Statement(key, value, Origin.of(kind), authority));
  }

  /**
   * Adds the settings of one source. If a key is repeated, its last value counts, and the earlier
   * values can still opt out. Conflicting values about consent are refused.
   */
  private void addOnce(List<Statement> place) throws BadSetting {
    int before = all.size();
    for (Statement statement : place) {
      for (int i = before; i < all.size(); i++) {
        Statement earlier = all.get(i);
        if (earlier.key().equals(statement.key())
            && earlier.authority() != Authority.OPT_OUT_ONLY) {
          all.set(i, earlier.by(Authority.OPT_OUT_ONLY));
          if (!statement.agreesWith(earlier) && TypedKeys.isAboutConsent(statement.key())) {
            throw statement.bad("is given twice, with different values");
          } else if (!statement.agreesWith(earlier)) {
            notes.add(statement.repeated());
          }
        }
      }
      all.add(statement);
    }
  }
}
