package dev.usagetelemetry.cli;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base class of the jar's commands, whose fields Picocli fills from the arguments. */
@picocli.CommandLine.Command(
    usageHelpWidth = 100,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {" 0:success", " 1:something was found, or it failed", " 2:wrong usage"})
public abstract class Command implements Callable<Integer> {

  public static final int SUCCESS = ExitCode.OK;

  /** The exit status of a command that has found a problem, or has failed. */
  public static final int FAILURE = ExitCode.SOFTWARE;

  static final int USAGE_ERROR = ExitCode.USAGE;

  @Spec CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help.")
  boolean help;

  /**
   * Returns an enum constant as users type it, such as {@code json-schema} for {@code JSON_SCHEMA}.
   */
  protected static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  protected final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  protected final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  protected final ParameterException usageError(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /**
   * Ends a command that has failed for an expected reason. The user sees the message without a
   * stack trace.
   */
  public static final class Failed extends RuntimeException {
    public Failed(String message) {
      super(message);
    }

    public Failed(String message, Throwable cause) {
      super(message, cause);
    }

    /** Returns a failure that prints the reason of {@code cause}, and then a line of advice. */
    public static Failed withAdvice(Exception cause, String advice) {
      var reason = Problem.reason(cause);
      return new Failed((reason == null ? cause.toString() : reason) + "\n" + advice, cause);
    }
  }
}
