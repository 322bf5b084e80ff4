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

  private final Statements all;

  SettingsReader(Statements all) {
    this.all = all;
  }

  Optional<Endpoint> endpoint() throws BadSetting {
    Statement said = all.inEffect(Key.ENDPOINT);
    return said == null ? Optional.empty() : Optional.of(said.endpoint(said.value()));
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
  static Optional<Format> format(@Nullable Statement said) throws BadSetting {
    return said == null
        ? Optional.empty()
        : Optional.of(
            Statements.oneOf(said, List.of(Format.JSON, Format.OTLP, Format.CLOUDEVENTS)));
  }

  void requireClearConsent() throws BadSetting {
    for (Statement said : all.all(Key.CONSENT)) {
      if (Brand.requiresOptIn(said.value()) && !Key.isLike(said.value(), "opt-in")) {
        throw said.isNot("opt-out or opt-in");
      }
    }
  }

  /** One line of text, since it is shown to the operator. */
  Optional<String> text(String key) throws BadSetting {
    Statement said = all.inEffect(key);
    if (said == null) {
      return Optional.empty();
    }
    String text = said.value();
    if (text.indexOf(AsciiLocale.UNDECODED) >= 0) {
      text = AsciiLocale.readable(text);
    }
    String fault = ShownText.fault(text);
    if (fault != null) {
      throw said.bad(fault);
    }
    return Optional.of(text);
  }

  Optional<String> webPage() throws BadSetting {
    Statement said = all.inEffect(Key.MORE_INFORMATION);
    if (said != null && !HostAndPort.isWebPage(said.value())) {
      throw said.bad("is not an http or https URL");
    }
    return text(Key.MORE_INFORMATION);
  }

  /** Accepts names that every shell can set, but no opt-in variable. */
  Optional<String> variable() throws BadSetting {
    Statement said = all.inEffect(Key.OPT_OUT_VARIABLE);
    if (said == null) {
      return Optional.empty();
    } else if (!said.value().matches("[A-Za-z_][A-Za-z0-9_]*")) {
      throw said.bad("is not the name of an environment variable");
    } else if (said.value().contains("TELEMETRY_OPTIN")) {
      throw said.bad("is the name of a variable that opts in");
    }
    return Optional.of(said.value());
  }

  /**
   * Separated like a class path, since paths may contain blanks. A comma or semicolon separates too
   * if there is no file with this name.
   */
  public static List<File> files(@Nullable Statement said) throws BadSetting {
    List<File> files = new ArrayList<>(0);
    if (said != null) {
      for (String path : said.value().split(File.pathSeparator, -1)) {
        boolean isOne = new File(Typed.text(path)).exists();
        for (String each : path.split(isOne ? "\\z" : "[,;]", -1)) {
          if (!Typed.text(each).isEmpty()) {
            files.add(file(said, Typed.text(each)));
          }
        }
      }
    }
    return files;
  }

  Optional<File> file(String key) throws BadSetting {
    Statement said = all.inEffect(key);
    return said == null ? Optional.empty() : Optional.of(file(said, said.value()));
  }

  private static File file(Statement said, String path) throws BadSetting {
    if (path.matches("(?s).*[\\x00-\\x1f].*")) {
      throw said.bad("has a tab or line end, as \\t and \\n mean in a file; write / or \\\\");
    } else if (!path.matches("[ -~]*") && !NamedFile.canBeNamed(path)) {
      throw said.bad("names a file that ".concat(NamedFile.NO_LOCALE));
    }
    return new File(path);
  }

  /** Loads no java.time classes unless a duration is set. */
  Optional<Duration> duration(String key) throws BadSetting {
    Statement said = all.inEffect(key);
    if (said == null) {
      return Optional.empty();
    } else if (key.equals(Key.SPREAD) && said.value().matches("0|(?i:P0D|PT0[SMH])")) {
      // Overrides a vendor's spread.
      return Optional.of(Duration.ZERO);
    }
    try {
      Duration duration = Duration.parse(said.value());
      if (duration.compareTo(Duration.ofMillis(100)) >= 0
          && duration.compareTo(Duration.ofDays(3650)) <= 0) {
        return Optional.of(duration);
      }
    } catch (RuntimeException notADuration) {
      // Reported below, with what is allowed.
    }
    throw said.isNot("an ISO-8601 duration from PT0.1S to P3650D, such as PT24H");
  }

  /** Header fields hold secret keys, and every user of a machine can read a command line. */
  static List<HeaderField> headers(@Nullable Statement said) throws BadSetting {
    if (said == null) {
      return List.of();
    }
    Origin.Kind kind = said.origin().kind();
    if (kind == Origin.Kind.ARGUMENTS || kind == Origin.Kind.PROPERTIES) {
      throw said.bad("could be read by others; set it in the environment or in a file");
    }
    try {
      return HeaderField.parse(said.value());
    } catch (IllegalArgumentException problem) {
      throw said.bad(String.valueOf(problem.getMessage()));
    }
  }

  /** Loads no regular expression classes unless a version is set. */
  Optional<String> version() throws BadSetting {
    Statement said = all.inEffect(Key.VERSION);
    Optional<String> version = said == null ? Optional.empty() : VersionText.find(said.value());
    if (said != null && version.isEmpty()) {
      throw said.isNot("a version such as 2.4.1");
    }
    return version;
  }

  /** If {@code privacy} is set, it can only be strict, and no other setting weakens it. */
  private boolean isStrict() throws BadSetting {
    Statement said = all.inEffect(Key.PRIVACY);
    if (said != null && !Key.isLike(said.value(), "strict")) {
      throw said.bad("can only be strict");
    }
    return said != null;
  }

  Optional<LocalDate> until() throws BadSetting {
    Statement said = all.inEffect(Key.UNTIL);
    if (said == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(LocalDate.parse(said.value()));
    } catch (RuntimeException notADay) {
      throw said.isNot("a date such as 2027-06-30");
    }
  }

  boolean isOn(String key) throws BadSetting {
    Statement said = all.inEffect(key);
    if (said == null || Typed.saysNo(said.value())) {
      return false;
    } else if (Typed.saysYes(said.value())) {
      return true;
    }
    throw said.isNot("true or false");
  }

  /** Only an operator may choose to see less, not a vendor. */
  ConsoleMode console() throws BadSetting {
    Statement said = all.inEffect(Key.CONSOLE);
    ConsoleMode mode =
        Statements.oneOf(said, List.of(ConsoleMode.AUTO, ConsoleMode.ALWAYS, ConsoleMode.NEVER));
    if (mode == ConsoleMode.NEVER
        && said != null
        && said.origin().kind() == Origin.Kind.VENDORS_JAR) {
      throw said.bad("cannot be never: only an operator can choose that");
    }
    return mode;
  }
}
