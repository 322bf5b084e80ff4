package dev.usagetelemetry.start;

import dev.usagetelemetry.instrument.Privileged;
import dev.usagetelemetry.recognize.ProductTools;
import dev.usagetelemetry.recognize.Tools;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import dev.usagetelemetry.settings.ProcessValues;
import dev.usagetelemetry.settings.Settings;
import java.io.IOException;
import java.security.PrivilegedAction;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a process that has run for a minute is a worker: a service that needs no port, such
 * as a queue's consumer. The evidence is the label that its organization's policy gives it.
 */
public final class Workers implements BiPredicate<@Nullable String, Map<String, String>> {
  /** The entry calls this by reflection. */
  public Workers() {}

  /**
   * Answers for an agent that is still asleep. It prints nothing, not even about a bad setting.
   *
   * @param arguments of the agent
   * @param properties the agent's system properties, as they were in premain
   */
  @Override
  public boolean test(@Nullable String arguments, Map<String, String> properties) {
    return Privileged.run(
        (PrivilegedAction<Boolean>)
            () -> {
              try {
                var process = new ProcessValues.OfThisProcess(properties);
                return includeThisProcess(Settings.read(arguments, process, Brand.read()));
              } catch (BadSetting | IOException unknown) {
                return false;
              }
            });
  }

  /** A tool inherits the label of the container that somebody runs it in. */
  static boolean includeThisProcess(Settings settings) throws IOException {
    var command = System.getProperty("sun.java.command", "");
    return settings.countsWorkers()
        && settings.service().isPresent()
        && !Tools.isTool(command)
        && !ProductTools.include(command, System.getProperty("java.class.path", ""));
  }
}
