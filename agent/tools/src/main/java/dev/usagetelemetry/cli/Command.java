package dev.usagetelemetry.cli;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command of the command line. Picocli fills its fields from the arguments. */
@picocli.CommandLine.Command(
    usageHelpWidth = 100,
    sortOptions = false,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {" 0:success", " 1:something was found, or it failed", " 2:wrong usage"})
public abstract class Command implements Callable<Integer> {

  /** All is well. */
  public static final int SUCCESS = ExitCode.OK;

  /** The command has found something, or has failed. */
  public static final int FAILURE = ExitCode.SOFTWARE;

  /** The arguments were wrong. */
  static final int USAGE_ERROR = ExitCode.USAGE;

  @Spec CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Shows this help.")
  boolean help;

  /** A constant as it is written on the command line: {@code json-schema}. */
  protected static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Takes the answer. */
  protected final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** Takes remarks and errors. */
  protected final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  protected final ParameterException usageError(String message) {
    return new ParameterException(spec.commandLine(), message);
  }

  /** The command failed; the message is one line for the user. */
  public static final class Failed extends RuntimeException {
    public Failed(String message) {
      super(message);
    }

    public Failed(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
