package dev.usagetelemetry.cli.server;

/**
 * The reason why the server that {@code preview} or {@code verify} has started produces no message.
 *
 * @param what the first line of the error
 * @param advice what the user can do about it, or empty
 */
record Cause(String what, String advice) {

  String furtherLines(TypedCommand command) {
    return (advice.isEmpty() ? "" : "\n" + advice) + Hints.ofHandover(command);
  }
}
