package dev.usagetelemetry.settings;

import dev.usagetelemetry.settings.Statement.Authority;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the sources that set no value, but can still say no: replaced options of the JVM, other
 * copies of the agent, and a file that is named after premain. One that cannot be read has said no.
 * Most starts have none of them, and do not load this class.
 */
public final class LateStatements {

  /** The settings that can say no. */
  private static final List<String> OF_CONSENT =
      List.of(Key.OPTOUT, Key.OPTIN, Key.CONSENT, Key.CONFIG);

  private LateStatements() {}

  /** If an option is given twice, as by an image and a start script, the JVM shows the last one. */
  public static List<Statement> inReplacedOptions(ProcessValues process) {
    var statements = new ArrayList<Statement>();
    try {
      for (var key : isAnySet(process) ? OF_CONSENT : List.<String>of()) {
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

  /** Usually none is set, and then a start loads none of the JDK's classes for the options. */
  private static boolean isAnySet(ProcessValues process) {
    for (var key : OF_CONSENT) {
      if (process.property(Key.propertyOf(key)) != null) {
        return true;
      }
    }
    return false;
  }

  /** The same for a property that is no setting; none if this runtime cannot show its options. */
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

  /** An operator who adds {@code optout=true} may not know of another copy in the image. */
  public static List<Statement> inArgumentsOfCopy(String arguments) {
    try {
      return ListedSettings.inArguments(
          arguments, Origin.Kind.ARGUMENTS_OF_A_COPY, Authority.OPT_OUT_ONLY);
    } catch (BadSetting notUnderstood) {
      return List.of(statement(Key.OPTOUT, "true", Origin.Kind.UNREADABLE_ARGUMENTS_OF_A_COPY));
    }
  }

  /** The jar of any copy can require an opt-in. */
  public static List<Statement> inJarsOfCopies() {
    return anyJarRequiresOptIn()
        ? List.of(statement(Key.CONSENT, "opt-in", Origin.Kind.JAR_OF_A_COPY))
        : List.of();
  }

  /** What the file says that {@code config} names. */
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
   * Whether the jar of any copy of the agent requires an opt-in. All copies share the classes of
   * the first jar, but the JVM puts each jar on the system class path.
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
