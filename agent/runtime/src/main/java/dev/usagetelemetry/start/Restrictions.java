package dev.usagetelemetry.start;

import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.LateSettings;
import dev.usagetelemetry.settings.LateStatements;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tests whether the arguments of another jar would restrict or redirect the messages of a vendor's
 * jar. It implements a JDK interface because its caller is in another class loader.
 */
public final class Restrictions implements Predicate<String> {

  private final String brand;
  private final String ownArguments;

  /**
   * Called by reflection from {@code entry.OlderBrand}.
   *
   * @param brand the text of the settings in the vendor's jar
   * @param ownArguments the arguments of the vendor's jar
   */
  public Restrictions(String brand, String ownArguments) {
    this.brand = brand;
    this.ownArguments = ownArguments;
  }

  @Override
  public boolean test(String ofAnotherJar) {
    try {
      var settings = Settings.read(ownArguments, ProcessValues.ofThisProcess(), Brand.parse(brand));
      var mayNeedUnknownServers =
          settings.countsUnknownServers() && settings.brandedFor().isEmpty();
      var late = new LateSettings(settings);
      for (var argument : LateStatements.inArgumentsOfCopy(ofAnotherJar)) {
        var namesFile = argument.key().equals(Key.CONFIG) && !argument.value().isEmpty();
        for (var setting : namesFile ? LateStatements.inFile(argument) : List.of(argument)) {
          late.add(setting, true);
        }
      }
      return late.hasRestricted() || !late.optOuts(mayNeedUnknownServers).isEmpty();
    } catch (BadSetting unknown) {
      return true;
    }
  }
}
