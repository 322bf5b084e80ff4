package dev.usagetelemetry.recognize;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the configurations of a framework's applications in this JVM, whether or not the
 * applications count as started.
 */
public final class Applications {

  private Applications() {}

  /**
   * Returns the configuration objects of a framework's applications; an empty list once the
   * framework has stopped and they are gone.
   *
   * @throws ReadingFailed if an application may have a configuration that was not captured
   */
  public static List<Object> configurationsIn(Server framework) {
    var all = new ArrayList<Object>();
    var wasCaptured = false;
    for (var hook : framework.configurationHooks()) {
      var unknown = framework.captured().whyUnknown(hook.slot());
      if (unknown != null) {
        throw new ReadingFailed(unknown);
      } else if (framework.captured().isFull(hook.slot())) {
        throw new ReadingFailed("there are too many");
      } else if (hook.isIn(framework.missed()) && !hasAlternative(hook, framework)) {
        throw new ReadingFailed("its profile does not know this version");
      }
      wasCaptured |= framework.hasCaptured(hook);
      all.addAll(framework.captured().all(hook.slot()));
    }
    if (all.isEmpty() && (framework.isRunning() || !wasCaptured)) {
      throw new ReadingFailed("it was not seen");
    }
    return all;
  }

  /**
   * Returns whether a framework is running although none of its hooks has ever captured an
   * application's configuration.
   */
  public static boolean runsWithoutCapturedConfiguration(Server framework) {
    var isUnseen = framework.isRunning();
    for (var hook : framework.configurationHooks()) {
      isUnseen &= !framework.hasCaptured(hook);
    }
    return isUnseen;
  }

  /**
   * Returns whether another hook captures the same application configuration as this one, and has
   * found its method in every loaded copy of its class.
   */
  private static boolean hasAlternative(Hook hook, Server framework) {
    for (var other : framework.configurationHooks()) {
      if (other.slot().equals(hook.slot()) && !other.isIn(framework.missed())) {
        return true;
      }
    }
    return false;
  }
}
