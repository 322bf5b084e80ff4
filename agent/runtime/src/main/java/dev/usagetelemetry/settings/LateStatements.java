package dev.usagetelemetry.settings;

import dev.usagetelemetry.entry.AwakeAgent;
import dev.usagetelemetry.settings.Statement.Authority;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the further sources that can opt out: replaced JVM options, other copies of the agent, and
 * a configuration file that is named after premain. Most server starts have none, and do not load
 * this class.
 */
public final class LateStatements {

  /** The settings that can opt out or require an opt-in, directly or through a file. */
  private static final List<String> CONSENT_KEYS =
      List.of(Key.OPTOUT, Key.OPTIN, Key.CONSENT, Key.CONFIG);

  private LateStatements() {}

  /**
   * Returns the consent settings in {@code -D} options whose value the system property no longer
   * shows, as when both an image and a start script give the option.
   */
  public static List<Statement> inReplacedOptions(ProcessValues process) {
    var statements = new ArrayList<Statement>();
    try {
      for (var key : isAnySet(process) ? CONSENT_KEYS : List.<String>of()) {
        for (var value : replaced(Key.propertyOf(key), process)) {
          statements.add(statement(key, value, Origin.Kind.JVM_OPTIONS));
        }
      }
    } catch (LinkageError noManagement) {
      if (process.property(Key.propertyOf(Key.OPTOUT)) != null) {
        statements.add(statement(Key.OPTOUT, "true", Origin.Kind.UNREADABLE_JVM_OPTIONS));
      }
    }
    return statements;
  }

  /**
   * Returns whether a system property for one of the {@link #CONSENT_KEYS} is set. If none is, the
   * JDK's classes for reading the JVM's options need not be loaded.
   */
  private static boolean isAnySet(ProcessValues process) {
    for (var key : CONSENT_KEYS) {
      if (process.property(Key.propertyOf(key)) != null) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the values that {@code -D} options give a system property and that differ from its
   * current value; none if this runtime cannot list its options.
   */
  public static List<String> replacedValuesOf(String property, ProcessValues process) {
    try {
      return replaced(property, process);
    } catch (LinkageError noManagement) {
      return List.of();
    }
  }

  private static List<String> replaced(String property, ProcessValues process) {
    var values = new ArrayList<String>(0);
    for (var option : process.options()) {
      var parts = option.split("=", 2);
      var value = parts.length > 1 ? parts[1] : "";
      if (parts[0].equals("-D".concat(property)) && !value.equals(process.property(property))) {
        values.add(value);
      }
    }
    return values;
  }

  /**
   * Returns the settings in the arguments of another copy of the agent in this JVM, which can only
   * opt out or restrict. Arguments that cannot be parsed count as an opt-out.
   */
  public static List<Statement> inArgumentsOfCopy(String arguments) {
    if (arguments.equals(AwakeAgent.OPT_OUT)) {
      return List.of(statement(Key.OPTOUT, "true", Origin.Kind.COMMAND));
    }
    try {
      return ListedSettings.inArguments(
          arguments, Origin.Kind.ARGUMENTS_OF_A_COPY, Authority.OPT_OUT_ONLY);
    } catch (BadSetting notUnderstood) {
      return List.of(statement(Key.OPTOUT, "true", Origin.Kind.UNREADABLE_ARGUMENTS_OF_A_COPY));
    }
  }

  /**
   * Returns the setting {@code consent=opt-in} if the jar of any copy of the agent requires an
   * opt-in or is damaged; otherwise an empty list.
   */
  public static List<Statement> inJarsOfCopies() {
    return anyJarRequiresOptIn()
        ? List.of(statement(Key.CONSENT, "opt-in", Origin.Kind.JAR_OF_A_COPY))
        : List.of();
  }

  /**
   * Reads the file that the setting {@code config} names. An unreadable or invalid file yields an
   * opt-out.
   */
  public static List<Statement> inFile(Statement config) {
    try {
      return ListedSettings.inFile(config);
    } catch (BadSetting unreadable) {
      return List.of(config.unreadable());
    }
  }

  private static Statement statement(String key, String value, Origin.Kind kind) {
    return new Statement(key, value, Origin.of(kind), Authority.OPT_OUT_ONLY);
  }

  /**
   * Returns whether the jar of any copy of the agent requires an opt-in or is damaged. The copies
   * share their classes, but each jar is on the system class path.
   */
  private static boolean anyJarRequiresOptIn() {
    try {
      var files = ClassLoader.getSystemResources("agent".concat(Brand.RESOURCE));
      while (files.hasMoreElements()) {
        try (var in = files.nextElement().openStream()) {
          if (Brand.requiresOptIn(
              SettingsFile.read(in.readAllBytes()).getOrDefault(Key.CONSENT, ""))) {
            return true;
          }
        }
      }
      return false;
    } catch (IOException | BadSetting damaged) {
      return true;
    }
  }
}
