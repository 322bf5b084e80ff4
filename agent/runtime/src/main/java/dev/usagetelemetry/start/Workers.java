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
 * Decides whether a process that has run for a minute is a worker: a service without a port, such
 * as a queue's consumer. The evidence is a service label from its organization's policy.
 */
public final class Workers implements BiPredicate<@Nullable String, Map<String, String>> {
  /** Called by reflection from {@code entry.Dormant}. */
  public Workers() {}

  /**
   * Returns whether this process counts as a service even without a port, by the agent's arguments
   * and its system properties from premain. It does not start the agent, and an invalid setting
   * silently gives false.
   */
  @Override
  public boolean test(@Nullable String arguments, Map<String, String> properties) {
    return Privileged.run(
        (PrivilegedAction<Boolean>)
            () -> {
              try {
                var process = new ProcessValues.OfThisProcess(properties);
                return isThisProcessAWorker(Settings.read(arguments, process, Brand.read()));
              } catch (BadSetting | IOException unknown) {
                return false;
              }
            });
  }

  /**
   * Returns whether this process counts as a service even without a port: the settings allow that,
   * a policy gives it a service label, and it is no command-line tool, which would inherit its
   * container's label.
   */
  static boolean isThisProcessAWorker(Settings settings) throws IOException {
    var command = System.getProperty("sun.java.command", "");
    return settings.countsWorkers()
        && settings.service().isPresent()
        && !Tools.isTool(command)
        && !ProductTools.include(command, System.getProperty("java.class.path", ""));
  }
}
