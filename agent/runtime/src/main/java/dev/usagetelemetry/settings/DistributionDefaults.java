package dev.usagetelemetry.settings;

import dev.usagetelemetry.settings.Statement.Authority;
import java.io.File;
import java.util.List;

/**
 * Reads the default settings of a distribution that packages a server for an operating system. They
 * override the vendor's settings in the {@link Brand}.
 */
final class DistributionDefaults {
  private DistributionDefaults() {}

  /**
   * Reads the distribution's defaults file, and refuses any setting that only an operator may give.
   */
  static List<Statement> read(File defaults) throws BadSetting {
    var origin = Origin.of(Origin.Kind.DISTRIBUTION);
    var named = new Statement("defaults", defaults.getPath(), origin, Authority.VALUE_ONLY);
    var statements = SettingsFile.read(named, origin.kind(), Key.ALL);
    for (var each : statements) {
      if (!Brand.mayHold(each.key(), each.value())) {
        throw each.bad("can only be set by an operator; to ask first, set consent=opt-in");
      }
    }
    return statements;
  }
}
