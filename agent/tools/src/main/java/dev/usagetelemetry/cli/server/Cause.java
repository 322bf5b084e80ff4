package dev.usagetelemetry.cli.server;

/**
 * Why a run of a user's command gives no message.
 *
 * @param what begins the failure's first line
 * @param advice a sentence for a line of its own; may be empty
 */
record Cause(String what, String advice) {

  /** The lines that follow the first one. */
  String furtherLines(TypedCommand command) {
    return (advice.isEmpty() ? "" : "\n" + advice) + Hints.ofHandover(command);
  }
}
