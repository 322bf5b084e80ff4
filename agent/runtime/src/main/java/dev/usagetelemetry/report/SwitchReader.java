package dev.usagetelemetry.report;

import dev.usagetelemetry.debug.SwallowedErrors;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/** Reads a product's own switch for telemetry, with the deadline of a part of a message. */
public final class SwitchReader {

  private static final String NAME = "optOut";

  /** What the switch says. */
  public sealed interface Position {}

  /** It does not object. That is never a yes. */
  public record Silent() implements Position {}

  /** It opts out. */
  public record OptsOut() implements Position {}

  /**
   * It cannot be read, so it may have said no.
   *
   * @param why in the words of the profile, and never with a text of the server
   */
  public record Unknown(String why) implements Position {}

  private final ReadingRunner runner;

  public SwitchReader(SwallowedErrors swallowed) {
    this.runner = new ReadingRunner(Reporter.EACH_PART, Reporter.EACH_PART, swallowed);
  }

  /** Asks on another thread whether the switch opts out. Does not throw. */
  public synchronized Position read(Callable<Boolean> condition) {
    var failures = new HashMap<String, String>();
    var optsOut = runner.collect(Map.of(NAME, condition), failures).get(NAME);
    if (optsOut == null) {
      return new Unknown(failures.getOrDefault(NAME, ""));
    }
    return optsOut ? new OptsOut() : new Silent();
  }
}
