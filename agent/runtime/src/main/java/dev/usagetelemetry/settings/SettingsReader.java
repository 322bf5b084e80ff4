package dev.usagetelemetry.settings;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.file.NamedFile;
import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.model.HostAndPort;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.VersionText;
import dev.usagetelemetry.profile.ShownText;
import java.io.File;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks what everybody has said ({@link Statements}), and turns it into typed values, while the
 * server waits. So this package uses no lambda, stream or regular expression unless something is
 * set. Until the server has started, it uses nothing that the server may want to configure first
 * ({@code java.nio.file}, logging, JMX).
 */
public final class SettingsReader {

  /** The names that every shell can set. */
  static final String VARIABLE = "[A-Za-z_][A-Za-z0-9_]*";

  private final Statements all;

  SettingsReader(Statements all) {
    this.all = all;
  }

  Optional<Endpoint> endpoint() throws BadSetting {
    Statement statement = all.inEffect(Key.ENDPOINT);
    return statement == null
        ? Optional.empty()
        : Optional.of(statement.endpoint(statement.value()));
  }

  Precision precision() throws BadSetting {
    return isStrict()
        ? Precision.STRICT
        : Statements.oneOf(all.inEffect(Key.PRECISION), List.of(Precision.EXACT, Precision.COARSE));
  }

  Ids ids() throws BadSetting {
    return isStrict()
        ? Ids.NONE
        : Statements.oneOf(all.inEffect(Key.IDS), List.of(Ids.PERIOD, Ids.PROCESS, Ids.NONE));
  }

  /** Empty unless it is set: a start does not need the formats. */
  static Optional<Format> format(@Nullable Statement statement) throws BadSetting {
    return statement == null
        ? Optional.empty()
        : Optional.of(
            Statements.oneOf(statement, List.of(Format.JSON, Format.OTLP, Format.CLOUDEVENTS)));
  }

  void requireClearConsent() throws BadSetting {
    for (Statement statement : all.all(Key.CONSENT)) {
      if (Brand.requiresOptIn(statement.value()) && !Key.isLike(statement.value(), "opt-in")) {
        throw statement.isNot("opt-out or opt-in");
      }
    }
  }

  /** One line of text, since it is shown to the operator. */
  Optional<String> text(String key) throws BadSetting {
    Statement statement = all.inEffect(key);
    if (statement == null) {
      return Optional.empty();
    }
    String text = statement.value();
    if (text.indexOf(AsciiLocale.UNDECODED) >= 0) {
      text = AsciiLocale.readable(text);
    }
    String fault = ShownText.fault(text);
    if (fault != null) {
      throw statement.bad(fault);
    }
    return Optional.of(text);
  }

  Optional<String> webPage() throws BadSetting {
    Statement statement = all.inEffect(Key.MORE_INFORMATION);
    if (statement != null && !HostAndPort.isWebPage(statement.value())) {
      throw statement.bad("is not an http or https URL");
    }
    return text(Key.MORE_INFORMATION);
  }

  /** Accepts names that every shell can set, but no opt-in variable. */
  Optional<String> variable() throws BadSetting {
    Statement statement = all.inEffect(Key.OPT_OUT_VARIABLE);
    if (statement == null) {
      return Optional.empty();
    } else if (!statement.value().matches(VARIABLE)) {
      throw statement.bad("is not the name of an environment variable");
    } else if (statement.value().contains("TELEMETRY_OPTIN")) {
      throw statement.bad("is the name of a variable that opts in");
    }
    return Optional.of(statement.value());
  }

  /**
   * Separated like a class path, since paths may contain blanks. A comma or semicolon separates too
   * if there is no file with this name.
   */
  public static List<File> files(@Nullable Statement statement) throws BadSetting {
    List<File> files = new ArrayList<>(0);
    if (statement != null) {
      for (String path : statement.value().split(File.pathSeparator, -1)) {
        boolean isOne = new File(Typed.text(path)).exists();
        for (String each : path.split(isOne ? "\\z" : "[,;]", -1)) {
          if (!Typed.text(each).isEmpty()) {
            files.add(file(statement, Typed.text(each)));
          }
        }
      }
    }
    return files;
  }

  Optional<File> file(String key) throws BadSetting {
    Statement statement = all.inEffect(key);
    return statement == null ? Optional.empty() : Optional.of(file(statement, statement.value()));
  }

  private static File file(Statement statement, String path) throws BadSetting {
    if (path.matches("(?s).*[\\x00-\\x1f].*")) {
      throw statement.bad("has a tab or line end, as \\t and \\n mean in a file; write / or \\\\");
    } else if (!path.matches("[ -~]*") && !NamedFile.canBeNamed(path)) {
      throw statement.bad("names a file that ".concat(NamedFile.NO_LOCALE));
    }
    return new File(path);
  }

  /** Loads no java.time classes unless a duration is set. */
  Optional<Duration> duration(String key) throws BadSetting {
    Statement statement = all.inEffect(key);
    if (statement == null) {
      return Optional.empty();
    } else if (key.equals(Key.SPREAD) && statement.value().matches("0|(?i:P0D|PT0[SMH])")) {
      // Overrides a vendor's spread.
      return Optional.of(Duration.ZERO);
    }
    try {
      Duration duration = Duration.parse(statement.value());
      if (duration.compareTo(Duration.ofMillis(100)) >= 0
          && duration.compareTo(Duration.ofDays(3650)) <= 0) {
        return Optional.of(duration);
      }
    } catch (RuntimeException notADuration) {
      // Reported below, with what is allowed.
    }
    throw statement.isNot("an ISO-8601 duration from PT0.1S to P3650D, such as PT24H");
  }

  /** Header fields hold secret keys, and every user of a machine can read a command line. */
  static List<HeaderField> headers(@Nullable Statement statement) throws BadSetting {
    if (statement == null) {
      return List.of();
    }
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

  /** Loads no regular expression classes unless a version is set. */
  Optional<String> version() throws BadSetting {
    Statement statement = all.inEffect(Key.VERSION);
    Optional<String> version =
        statement == null ? Optional.empty() : VersionText.find(statement.value());
    if (statement != null && version.isEmpty()) {
      throw statement.isNot("a version such as 2.4.1");
    }
    return version;
  }

  /** If {@code privacy} is set, it can only be strict, and no other setting weakens it. */
  private boolean isStrict() throws BadSetting {
    Statement statement = all.inEffect(Key.PRIVACY);
    if (statement != null && !Key.isLike(statement.value(), "strict")) {
      throw statement.bad("can only be strict");
    }
    return statement != null;
  }

  Optional<LocalDate> until() throws BadSetting {
    Statement statement = all.inEffect(Key.UNTIL);
    if (statement == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(LocalDate.parse(statement.value()));
    } catch (RuntimeException notADay) {
      throw statement.isNot("a date such as 2027-06-30");
    }
  }

  boolean isOn(String key) throws BadSetting {
    Statement statement = all.inEffect(key);
    if (statement == null || Typed.saysNo(statement.value())) {
      return false;
    } else if (Typed.saysYes(statement.value())) {
      return true;
    }
    throw statement.isNot("true or false");
  }

  /** Whether any source of an operator says no: a vendor's start script may use a higher one. */
  boolean isOffByAnOperator(String key) {
    for (Statement each : all.all(key)) {
      boolean isOfAnOperator =
          each.authority() == Statement.Authority.FULL
              || each.authority() == Statement.Authority.CONSENT_ONLY;
      if (isOfAnOperator && !each.value().isEmpty() && !Typed.saysYes(each.value())) {
        return true;
      }
    }
    return false;
  }

  /** Only an operator may choose to see less, not a vendor. */
  ConsoleMode console() throws BadSetting {
    Statement statement = all.inEffect(Key.CONSOLE);
    ConsoleMode mode =
        Statements.oneOf(
            statement, List.of(ConsoleMode.AUTO, ConsoleMode.ALWAYS, ConsoleMode.NEVER));
    if (mode == ConsoleMode.NEVER
        && statement != null
        && statement.origin().kind() == Origin.Kind.VENDORS_JAR) {
      throw statement.bad("cannot be never: only an operator can choose that");
    }
    return mode;
  }
}
