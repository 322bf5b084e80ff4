package dev.usagetelemetry.settings;

import dev.usagetelemetry.entry.Typed;
import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import java.io.File;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Validates the raw settings and turns them into typed values. The starting server waits for this,
 * so this package uses no lambda, stream or regular expression unless something is set, and nothing
 * that the server may want to configure first ({@code java.nio.file}, logging, JMX).
 */
public final class SettingsReader {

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

  /**
   * Parses the message format. Returns empty and not the default if none is set, so that a server's
   * start does not load {@link Format}.
   */
  static Optional<Format> format(@Nullable Statement statement) throws BadSetting {
    return statement == null
        ? Optional.empty()
        : Optional.of(
            Statements.oneOf(statement, List.of(Format.JSON, Format.OTLP, Format.CLOUDEVENTS)));
  }

  void requireClearConsent() throws BadSetting {
    for (Statement statement : all.all(Key.CONSENT)) {
      if (Brand.requiresOptIn(statement.value())
          && !TypedKeys.isLike(statement.value(), "opt-in")) {
        throw statement.isNot("opt-out or opt-in");
      }
    }
  }

  Optional<String> text(String key) throws BadSetting {
    Statement statement = all.inEffect(key);
    return statement == null ? Optional.empty() : Optional.of(SettingValues.text(statement));
  }

  Optional<String> webPage() throws BadSetting {
    Statement statement = all.inEffect(Key.MORE_INFORMATION);
    return statement == null ? Optional.empty() : Optional.of(SettingValues.webPage(statement));
  }

  Optional<String> variable() throws BadSetting {
    Statement statement = all.inEffect(Key.OPT_OUT_VARIABLE);
    return statement == null ? Optional.empty() : Optional.of(SettingValues.variable(statement));
  }

  List<File> files(String key) throws BadSetting {
    Statement statement = all.inEffect(key);
    return statement == null ? List.of() : SettingValues.files(statement);
  }

  Optional<File> file(String key) throws BadSetting {
    Statement statement = all.inEffect(key);
    return statement == null
        ? Optional.empty()
        : Optional.of(SettingValues.file(statement, statement.value()));
  }

  Optional<Duration> duration(String key) throws BadSetting {
    Statement statement = all.inEffect(key);
    return statement == null ? Optional.empty() : Optional.of(SettingValues.duration(statement));
  }

  static List<HeaderField> headers(@Nullable Statement statement) throws BadSetting {
    return statement == null ? List.of() : SettingValues.headers(statement);
  }

  Optional<String> version() throws BadSetting {
    Statement statement = all.inEffect(Key.VERSION);
    return statement == null ? Optional.empty() : Optional.of(SettingValues.version(statement));
  }

  /** Returns whether {@code privacy} is set. Refuses any value but {@code strict}. */
  private boolean isStrict() throws BadSetting {
    Statement statement = all.inEffect(Key.PRIVACY);
    if (statement != null && !TypedKeys.isLike(statement.value(), "strict")) {
      throw statement.bad("can only be strict");
    }
    return statement != null;
  }

  Optional<LocalDate> until() throws BadSetting {
    Statement statement = all.inEffect(Key.UNTIL);
    return statement == null ? Optional.empty() : Optional.of(SettingValues.date(statement));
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

  /**
   * Returns whether the operator has given a setting a non-empty value that does not mean true,
   * even in an overruled source: a vendor's start script may use a source with higher precedence.
   */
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

  /** Parses the setting {@code console}, and refuses {@code never} from a vendor's jar. */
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
