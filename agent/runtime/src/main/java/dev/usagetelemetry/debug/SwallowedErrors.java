package dev.usagetelemetry.debug;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Receives the errors that the agent hides from the host, and writes them to a file if the operator
 * has asked for one. Never throws.
 */
public final class SwallowedErrors {

  private final @Nullable DebugFile file;

  private SwallowedErrors(@Nullable DebugFile file) {
    this.file = file;
  }

  public static SwallowedErrors discarding() {
    return new SwallowedErrors(null);
  }

  public static SwallowedErrors into(DebugFile file) {
    return new SwallowedErrors(file);
  }

  /**
   * Writes an error that the agent caught to the debug file, if there is one.
   *
   * @param where what the agent was doing, in a few words
   */
  public void note(String where, Throwable failure) {
    if (file != null) {
      file.note(where, failure);
    }
  }

  /**
   * Returns whether a class could not be loaded because of an I/O error, as when somebody has
   * overwritten the agent's jar. The class loader prints its own warning about that.
   */
  public static boolean isOfAnUnreadableJar(Throwable failure) {
    var notFound = failure.getCause();
    return failure instanceof LinkageError
        && notFound instanceof ClassNotFoundException
        && notFound.getCause() instanceof IOException;
  }
}
