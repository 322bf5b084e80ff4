package dev.usagetelemetry.wiring;

import dev.usagetelemetry.expression.Readings;
import dev.usagetelemetry.logging.LogCall;
import dev.usagetelemetry.logging.LogRoute;
import dev.usagetelemetry.logging.ServerClasses;
import dev.usagetelemetry.model.Expr;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Logs through a logger that an expression in the profile finds in the server: any object with a
 * method {@code info(String)}. Unless a known framework is behind it, the text also goes to
 * standard error.
 */
final class ProfilesLogger implements LogRoute {

  private final ServerReporter reporter;
  private final Expr path;

  ProfilesLogger(ServerReporter reporter, Expr path) {
    this.reporter = reporter;
    this.path = path;
  }

  private final class Line implements LogCall {

    private final Object logger;
    private final String text;

    Line(Object logger, String text) {
      this.logger = logger;
      this.text = text;
    }

    @Override
    public Object logger() {
      return logger;
    }

    @Override
    public boolean isNamedByProfile() {
      return true;
    }

    @Override
    public boolean write() {
      return readings().log(logger, text);
    }
  }

  @Override
  public @Nullable LogCall line(ServerClasses classes, String text) {
    var found = readings().logger(path);
    return found == null ? null : new Line(found, text);
  }

  /**
   * Returns a new reader of the server's objects, since the server may have created another logger
   * since the last line.
   */
  private Readings readings() {
    try {
      return reporter.messages().readings();
    } catch (IOException unreadableJar) {
      throw new UncheckedIOException(unreadableJar);
    }
  }
}
