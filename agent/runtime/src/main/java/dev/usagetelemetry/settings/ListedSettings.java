package dev.usagetelemetry.settings;

import dev.usagetelemetry.settings.Statement.Authority;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the agent's arguments and the configuration file, where an unknown key is an error. A start
 * without them does not load this class.
 */
final class ListedSettings {

  private ListedSettings() {}

  /** Parses {@code key=value,key=value}. */
  static List<Statement> inArguments(String text, Origin.Kind kind, Authority authority)
      throws BadSetting {
    List<Statement> statement = new ArrayList<>(0);
    Origin origin = Origin.of(kind);
    for (String piece : text.split(",", -1)) {
      int equals = piece.indexOf('=');
      String typed = piece.substring(0, Math.max(equals, 0)).strip();
      String key = TypedKeys.named(typed, Key.ALL);
      if (equals < 0 && !piece.isBlank()) {
        throw new BadSetting(
            TypedKeys.shown(piece.strip()),
            origin,
            "has no value; write key=value,key=value (a value with a comma can be set as a system"
                + " property, in the environment or in the configuration file)");
      } else if (key != null) {
        statement.add(new Statement(key, piece.substring(equals + 1), origin, authority));
      } else if (!piece.isBlank()) {
        throw new BadSetting(TypedKeys.shown(typed), origin, TypedKeys.unknown(typed, Key.ALL));
      }
    }
    return statement;
  }

  static List<Statement> inFile(Statement config) throws BadSetting {
    List<Statement> statement = SettingsFile.read(config, Origin.Kind.CONFIGURATION_FILE, Key.ALL);
    for (Statement each : statement) {
      if (each.key().equals(Key.CONFIG)) {
        throw each.bad("cannot name another file");
      }
    }
    return statement;
  }
}
