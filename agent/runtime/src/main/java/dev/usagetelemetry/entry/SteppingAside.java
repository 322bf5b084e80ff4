package dev.usagetelemetry.entry;

import java.security.PrivilegedActionException;

/**
 * The lines with which this package says on standard error why the agent stays off, most of them
 * with the variable that silences them. All other lines are in {@code model.LogLine}. Loaded only
 * if there is something to print.
 */
enum SteppingAside {
  TOO_OLD(
      "Usage telemetry stays off: it needs Java "
          + Premain.MIN_RELEASE
          + " or newer and this is Java {N}. "
          + Premain.DISABLED
          + "=true silences this line."),

  /**
   * This line names no variable to silence it, since the agent may not read the environment either.
   */
  FORBIDDEN(
      "Usage telemetry stays off: the SecurityManager of this JVM forbids it. In the policy,"
          + " grant the agent's jar java.security.AllPermission, or remove -javaagent."),

  START_FAILED(
      "Usage telemetry stays off: it could not start ({KIND}). "
          + Premain.DISABLED
          + "=true silences this line."),

  ATTACHED_ALREADY(
      "Usage telemetry is already attached to this JVM: this second copy stays off."
          + " Remove one -javaagent option, or set "
          + Premain.DISABLED
          + "=true to disable both."),

  /**
   * The line for a second copy of the agent if a program has attached one of the copies at run
   * time.
   */
  LOADED_ALREADY(
      "Usage telemetry is already attached to this JVM: this second copy stays off."
          + " A program has loaded it at run time, and a JVM can have only one."),
  /**
   * {@link PackedJar} prints this line itself, since this enum may no longer be loadable by then.
   */
  JAR_OVERWRITTEN(PackedJar.OVERWRITTEN);

  private final String template;

  SteppingAside(String template) {
    this.template = template;
  }

  /**
   * Prints that the agent could not start. Names the class of the error but not its message, which
   * may hold a path or a name.
   */
  static void printFailure(Throwable failure) {
    if (failure instanceof PrivilegedActionException) {
      printFailure(failure.getCause());
    } else if (failure instanceof SecurityException) {
      FORBIDDEN.print();
    } else {
      START_FAILED.print(failure.getClass().getSimpleName());
    }
  }

  void print() {
    System.err.println(template);
  }

  void print(String value) {
    System.err.println(with(value));
  }

  String with(String value) {
    return template.substring(0, template.indexOf('{'))
        + value
        + template.substring(template.indexOf('}') + 1);
  }

  String template() {
    return template;
  }

  /**
   * Returns the error for a user who runs the command line on a Java that is too old. It never
   * appears in a server's log.
   */
  static String tooOldForCommands(String specification) {
    return "The commands of this jar need Java "
        + Premain.SOURCE_RELEASE
        + " or newer and this is Java "
        + specification
        + ". As an agent, it runs on Java "
        + Premain.MIN_RELEASE
        + " and newer.";
  }
}
