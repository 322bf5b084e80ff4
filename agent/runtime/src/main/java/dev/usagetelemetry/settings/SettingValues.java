package dev.usagetelemetry.settings;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.model.HostAndPort;
import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.profile.ShownText;
import java.io.File;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses values such as durations, dates and files. A server start without such settings does not
 * load this class.
 */
public final class SettingValues {

  /** The environment variable names that every shell can set. */
  static final String VARIABLE = "[A-Za-z_][A-Za-z0-9_]*";

  /** What a JVM without a locale, as in most container images, makes of each non-ASCII byte. */
  private static final char UNDECODED = '\uFFFD';

  private SettingValues() {}

  /**
   * Returns the value, which must be one line of printable text, since it is shown to the operator.
   */
  static String text(Statement statement) throws BadSetting {
    String text = statement.value();
    if (text.indexOf(UNDECODED) >= 0) {
      throw statement.bad(
          "has characters that the JVM could not decode; write them in UTF-8, and set LANG=C.UTF-8");
    }
    String fault = ShownText.fault(text);
    if (fault != null) {
      throw statement.bad(fault);
    }
    return text;
  }

  static String webPage(Statement statement) throws BadSetting {
    if (!HostAndPort.isWebPage(statement.value())) {
      throw statement.bad("is not an http or https URL");
    }
    return text(statement);
  }

  /**
   * Parses the name of an opt-out variable. Accepts names that every shell can set, unless they
   * contain {@code TELEMETRY_OPTIN}.
   */
  static String variable(Statement statement) throws BadSetting {
    if (!statement.value().matches(VARIABLE)) {
      throw statement.bad("is not the name of an environment variable");
    } else if (statement.value().contains("TELEMETRY_OPTIN")) {
      throw statement.bad("is the name of a variable that opts in");
    }
    return statement.value();
  }

  static Duration duration(Statement statement) throws BadSetting {
    try {
      Duration duration = Duration.parse(inIso8601(statement.value()));
      // Zero is allowed for the spread, so that an operator can turn a vendor's spread off.
      if ((duration.isZero() && statement.key().equals(Key.SPREAD))
          || (duration.compareTo(Duration.ofMillis(100)) >= 0
              && duration.compareTo(Duration.ofDays(3650)) <= 0)) {
        return duration;
      }
    } catch (RuntimeException notADuration) {
      // The exception below names the allowed values.
    }
    throw statement.isNot("a duration from 0.1s to 3650d, such as 10s, 5m, 12h or 1d");
  }

  /**
   * Converts a duration such as {@code 10s} or {@code 1d 12h} to ISO 8601, and returns any other
   * text unchanged. A capital {@code M} is not converted, because it often means months.
   */
  private static String inIso8601(String typed) {
    if (typed.equals("0")) {
      return "PT0S";
    } else if (!typed.matches("([0-9.]+ ?[dDhHmsS] ?){1,4}")) {
      return typed;
    }
    return typed.replace(" ", "").replaceFirst("^([0-9]+[dD])?", "P$1T").replaceFirst("T$", "");
  }

  static LocalDate date(Statement statement) throws BadSetting {
    try {
      return LocalDate.parse(statement.value());
    } catch (RuntimeException notADay) {
      throw statement.isNot("a date such as 2027-06-30");
    }
  }

  static String version(Statement statement) throws BadSetting {
    Optional<String> version = VersionText.find(statement.value());
    if (version.isEmpty()) {
      throw statement.isNot("a version such as " + VersionText.exampleFor(statement.value()));
    }
    return version.get();
  }

  /**
   * Parses HTTP header fields. They are refused in agent arguments and system properties, since
   * they hold secret keys and every user of a machine can read a command line.
   */
  static List<HeaderField> headers(Statement statement) throws BadSetting {
    Origin.Kind kind = statement.origin().kind();
    if (kind == Origin.Kind.ARGUMENTS || kind == Origin.Kind.PROPERTIES) {
      throw statement.bad("could be read by others; set it in the environment or in a file");
    }
    try {
      return HeaderField.parse(statement.value());
    } catch (IllegalArgumentException problem) {
      throw statement.bad(String.valueOf(problem.getMessage()));
    }
  }

  /**
   * Returns the files that a setting lists. They are separated as in a class path, since paths may
   * contain blanks. An entry that is no existing file is also split at commas and semicolons.
   */
  public static List<File> files(Statement statement) throws BadSetting {
    List<File> files = new ArrayList<>(0);
    for (String path : statement.value().split(File.pathSeparator, -1)) {
      boolean isOne = new File(Typed.text(path)).exists();
      for (String each : path.split(isOne ? "\\z" : "[,;]", -1)) {
        if (!Typed.text(each).isEmpty()) {
          files.add(file(statement, Typed.text(each)));
        }
      }
    }
    return files;
  }

  static File file(Statement statement, String path) throws BadSetting {
    if (path.matches("(?s).*[\\x00-\\x1f].*")) {
      throw statement.bad("has a tab or line end, as \\t and \\n mean in a file; write / or \\\\");
    } else if (!path.matches("[ -~]*") && !NamedFile.canBeNamed(path)) {
      throw statement.bad("names a file that ".concat(NamedFile.NO_LOCALE));
    }
    return new File(path);
  }
}
