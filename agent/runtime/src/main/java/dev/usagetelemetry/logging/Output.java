package dev.usagetelemetry.logging;

/** A place for lines that a person reads: the server's log, or standard error. */
@FunctionalInterface
public interface Output {

  /** Writes a text at the host's normal level, and says how far it got. Never throws. */
  Reach write(String text);

  /** How far any text would get, if that is known without writing one. */
  default Reach expected() {
    return Reach.UNKNOWN;
  }
}
