package dev.usagetelemetry.entry;

import java.security.PrivilegedActionException;

/**
 * The messages that say why the agent stays off, most of them with the switch that silences them.
 * Loaded only if there is something to say.
 */
final class SteppingAside {

  private static final String SILENCED = Premain.DISABLED + "=true silences this line.";

  private SteppingAside() {}

  /** An older JVM gets one line and is left alone. */
  static String tooOld(String specification) {
    return "Usage telemetry stays off: it needs Java "
        + Premain.OLDEST
        + " or newer and this is Java "
        + specification
        + ". "
        + SILENCED;
  }

  static String tooOldForCommands(String specification) {
    return "The commands of this jar need Java "
        + Premain.OF_THE_SOURCE
        + " or newer and this is Java "
        + specification
        + ". As an agent, it runs on Java "
        + Premain.OLDEST
        + " and newer.";
  }

  /** Two copies must not report twice. */
  static String attachedAlready() {
    return "Usage telemetry is already attached to this JVM: this second copy stays off."
        + " Remove one -javaagent option, or set "
        + Premain.DISABLED
        + "=true to disable both.";
  }

  /** Names the class of the error, but not its message, which may hold a path or a name. */
  static String startFailed(Throwable failure) {
    if (failure instanceof PrivilegedActionException) {
      return startFailed(failure.getCause());
    }
    if (failure instanceof SecurityException) {
      // Names no switch, since the agent cannot read the environment either.
      return "Usage telemetry stays off: the SecurityManager of this JVM forbids it. In the policy,"
          + " grant the agent's jar java.security.AllPermission, or remove -javaagent.";
    }
    return "Usage telemetry stays off: it could not start ("
        + failure.getClass().getSimpleName()
        + "). "
        + SILENCED;
  }
}
