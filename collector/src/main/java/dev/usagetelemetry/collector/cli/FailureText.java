package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.store.DayFile;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Turns an exception into one line that tells the user why a command failed. */
final class FailureText {

  private FailureText() {}

  static String of(Throwable failure) {
    var line = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    if (failure instanceof FileSystemException ofFile) {
      var why = reason(ofFile);
      return why == null ? line : ofFile.getFile() + " " + why;
    }
    return failure instanceof SQLException ofDay && DayFile.isInUse(ofDay)
        ? "another collector is using this folder"
        : line;
  }

  /**
   * Returns words for a common file error, whose own message has only the file's name, or else
   * null.
   */
  private static @Nullable String reason(FileSystemException failure) {
    if (failure instanceof NoSuchFileException) {
      return "does not exist";
    } else if (failure instanceof AccessDeniedException) {
      return "may not be read or written by this user";
    } else if (failure instanceof FileAlreadyExistsException
        || failure instanceof NotDirectoryException) {
      return "is not a folder";
    }
    return null;
  }
}
