package dev.usagetelemetry.instrument;

import java.security.AccessController;
import java.security.PrivilegedAction;

/**
 * Runs code with the agent's own permissions, since a SecurityManager otherwise checks the host
 * application's code on the stack too. On a future JDK without {@code AccessController}, the code
 * runs directly.
 */
public final class Privileged {

  private Privileged() {}

  /**
   * Returns whether there is a SecurityManager. Usually there is none, and callers can then avoid
   * loading a class for each privileged action.
   */
  public static boolean isNeeded() {
    try {
      return System.getSecurityManager() != null;
    } catch (NoSuchMethodError gone) {
      return false;
    }
  }

  public static void perform(Runnable action) {
    var unused =
        run(
            (PrivilegedAction<Boolean>)
                () -> {
                  action.run();
                  return true;
                });
  }

  public static <T> T run(PrivilegedAction<T> action) {
    try {
      return AccessController.doPrivileged(action);
    } catch (NoClassDefFoundError | NoSuchMethodError gone) {
      if (!String.valueOf(gone.getMessage()).contains("AccessController")) {
        throw gone;
      }
      return action.run();
    }
  }
}
