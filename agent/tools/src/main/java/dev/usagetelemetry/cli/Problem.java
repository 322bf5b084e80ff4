package dev.usagetelemetry.cli;

import dev.usagetelemetry.profile.ShownText;
import dev.usagetelemetry.settings.BadSetting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Prints the error message for wrong usage of a command, or for an expected failure such as a
 * missing file.
 */
final class Problem {

  private Problem() {}

  /** Prints what was wrong with the arguments. Picocli's default would print the whole help too. */
  static int misused(ParameterException misuse) {
    var message = String.valueOf(misuse.getMessage()).replace("\n", " ");
    var command = misuse.getCommandLine();
    print(command, message + ". Try \"" + command.getCommandName() + " --help\".");
    return Command.USAGE_ERROR;
  }

  /**
   * Prints the reason for an expected failure, such as an I/O error, and returns the exit status 1.
   * Rethrows any other exception, because a bug needs its stack trace.
   */
  static int failed(Exception failure, CommandLine command) throws Exception {
    var reason = reason(failure);
    if (reason == null) {
      throw failure;
    }
    Progress.done();
    print(command, reason);
    return Command.FAILURE;
  }

  /** Returns the words for an expected failure, or null for any other. */
  static @Nullable String reason(@Nullable Throwable failure) {
    if (failure instanceof Command.Failed || failure instanceof BadSetting) {
      return String.valueOf(failure.getMessage());
    } else if (failure instanceof UncheckedIOException unchecked) {
      return reason(unchecked.getCause());
    } else if (failure instanceof NoSuchFileException file) {
      return "no such file or folder: " + file.getFile();
    } else if (failure instanceof AccessDeniedException file) {
      return "no permission to read or write " + file.getFile();
    } else if (failure instanceof FileSystemException file) {
      return "cannot read or write " + file.getFile();
    } else if (failure instanceof IOException io) {
      var message = io.getMessage();
      return "the command failed: " + (message == null ? io.getClass().getSimpleName() : message);
    }
    return null;
  }

  /**
   * Prints an error after the command's name, without control characters other than line breaks,
   * because it may quote an untrusted file name.
   */
  private static void print(CommandLine command, String message) {
    var shown = message.lines().map(ShownText::printable).collect(Collectors.joining("\n"));
    command.getErr().println(command.getCommandName() + ": " + shown);
  }
}
